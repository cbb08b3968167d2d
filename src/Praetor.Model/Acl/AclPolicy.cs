using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>A named set of rules.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLPolicy", DecodesItself = true)]
public sealed partial record AclPolicy : IRaftIndexed
{
    /// <summary>The UUID of the policy. The servers set this field.</summary>
    public string ID { get; init; } = "";

    /// <summary>The unique name of the policy.</summary>
    public string Name { get; init; } = "";

    /// <summary>Your own description of the policy.</summary>
    public string Description { get; init; } = "";

    /// <summary>The ACL rules, in HCL or JSON.</summary>
    public string Rules { get; init; } = "";

    /// <summary>The datacenters in which the permissions apply. An empty list means all datacenters.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Datacenters { get; init; }

    /// <summary>A hash of the content, which replication uses to detect changes. The servers set this field.</summary>
    public byte[]? Hash { get; init; }

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}

/// <summary>A policy in a list response, without its rules.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLPolicyListStub")]
public sealed partial record AclPolicyStub
{
    /// <inheritdoc cref="AclPolicy.ID"/>
    public string ID { get; init; } = "";

    /// <inheritdoc cref="AclPolicy.Name"/>
    public string Name { get; init; } = "";

    /// <inheritdoc cref="AclPolicy.Description"/>
    public string Description { get; init; } = "";

    /// <inheritdoc cref="AclPolicy.Datacenters"/>
    public IReadOnlyList<string>? Datacenters { get; init; }

    /// <inheritdoc cref="AclPolicy.Hash"/>
    public byte[]? Hash { get; init; }

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}
