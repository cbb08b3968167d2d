using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>A named set of policies and identities that tokens link to.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLRole", DecodesItself = true)]
public sealed partial record AclRole : IRaftIndexed, IAclGrants
{
    /// <summary>The UUID of the role. The servers set this field.</summary>
    public string ID { get; init; } = "";

    /// <summary>The unique name of the role.</summary>
    public string Name { get; init; } = "";

    /// <summary>Your own description of the role.</summary>
    public string Description { get; init; } = "";

    /// <inheritdoc cref="AclToken.Policies"/>
    [JsonField(OmitEmpty = true, GoType = "[]structs.ACLRolePolicyLink")]
    public IReadOnlyList<AclLink>? Policies { get; init; }

    /// <inheritdoc cref="AclToken.ServiceIdentities"/>
    [JsonField(OmitEmpty = true, GoType = "structs.ACLServiceIdentities")]
    public IReadOnlyList<AclServiceIdentity>? ServiceIdentities { get; init; }

    /// <inheritdoc cref="AclToken.NodeIdentities"/>
    [JsonField(OmitEmpty = true, GoType = "structs.ACLNodeIdentities")]
    public IReadOnlyList<AclNodeIdentity>? NodeIdentities { get; init; }

    /// <inheritdoc cref="AclToken.TemplatedPolicies"/>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<AclTemplatedPolicy>? TemplatedPolicies { get; init; }

    /// <inheritdoc cref="AclPolicy.Hash"/>
    public byte[]? Hash { get; init; }

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}
