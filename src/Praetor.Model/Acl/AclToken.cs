using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>An ACL token: a secret and the permissions that it grants.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLToken", DecodesItself = true)]
public sealed partial record AclToken : IRaftIndexed, IAclGrants
{
    /// <summary>Replaces the secret for callers that may not see it.</summary>
    public const string HiddenSecret = "<hidden>";

    /// <summary>
    /// The UUID that identifies the token in the API and in logs. The accessor ID grants no permissions.
    /// </summary>
    public string AccessorID { get; init; } = "";

    /// <summary>The secret that a client sends to use the token.</summary>
    public string SecretID { get; init; } = "";

    /// <summary>Your own description of the token.</summary>
    public string Description { get; init; } = "";

    /// <summary>The linked ACL policies.</summary>
    [JsonField(OmitEmpty = true, GoType = "[]structs.ACLTokenPolicyLink")]
    public IReadOnlyList<AclLink>? Policies { get; init; }

    /// <summary>The linked ACL roles.</summary>
    [JsonField(OmitEmpty = true, GoType = "[]structs.ACLTokenRoleLink")]
    public IReadOnlyList<AclLink>? Roles { get; init; }

    /// <summary>Each service identity grants the permissions that a service and its sidecar proxy need.</summary>
    [JsonField(OmitEmpty = true, GoType = "structs.ACLServiceIdentities")]
    public IReadOnlyList<AclServiceIdentity>? ServiceIdentities { get; init; }

    /// <summary>Each node identity grants the permissions that the agent of a node needs.</summary>
    [JsonField(OmitEmpty = true, GoType = "structs.ACLNodeIdentities")]
    public IReadOnlyList<AclNodeIdentity>? NodeIdentities { get; init; }

    /// <summary>Each templated policy grants the permissions of a built-in template.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<AclTemplatedPolicy>? TemplatedPolicies { get; init; }

    /// <summary>Whether the token is valid only in the datacenter that stores it.</summary>
    public bool Local { get; init; }

    /// <summary>The name of the auth method, if a login created the token.</summary>
    [JsonField(OmitEmpty = true)]
    public string AuthMethod { get; init; } = "";

    /// <summary>The time at which the token expires. Without this field, the token does not expire.</summary>
    [JsonField(OmitEmpty = true)]
    public GoTime? ExpirationTime { get; init; }

    /// <summary>
    /// The lifetime of a new token, for example <c>1h</c>. Set this field instead of <c>ExpirationTime</c> when you
    /// create a token.
    /// </summary>
    [FieldName("ExpirationTTL")]
    [JsonField(OmitEmpty = true, Duration = DurationForm.NumberReadsText)]
    public GoDuration ExpirationTtl { get; init; }

    /// <summary>The time at which the token was created.</summary>
    public GoTime CreateTime { get; init; } = GoTime.Zero;

    /// <inheritdoc cref="AclPolicy.Hash"/>
    public byte[]? Hash { get; init; }

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }

    /// <summary>Whether the token is no longer valid at that time.</summary>
    public bool IsExpired(DateTimeOffset now) => ExpirationTime is { IsZero: false } end && end <= GoTime.From(now);

    /// <summary>The accessor only, so that the secret cannot reach a log.</summary>
    public override string ToString() => AccessorID;
}

/// <summary>A token in a list response.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLTokenListStub")]
public sealed partial record AclTokenStub
{
    /// <inheritdoc cref="AclToken.AccessorID"/>
    public string AccessorID { get; init; } = "";

    /// <inheritdoc cref="AclToken.SecretID"/>
    public string SecretID { get; init; } = "";

    /// <inheritdoc cref="AclToken.Description"/>
    public string Description { get; init; } = "";

    /// <inheritdoc cref="AclToken.Policies"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<AclLink>? Policies { get; init; }

    /// <inheritdoc cref="AclToken.Roles"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<AclLink>? Roles { get; init; }

    /// <inheritdoc cref="AclToken.ServiceIdentities"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<AclServiceIdentity>? ServiceIdentities { get; init; }

    /// <inheritdoc cref="AclToken.NodeIdentities"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<AclNodeIdentity>? NodeIdentities { get; init; }

    /// <inheritdoc cref="AclToken.TemplatedPolicies"/>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<AclTemplatedPolicy>? TemplatedPolicies { get; init; }

    /// <inheritdoc cref="AclToken.Local"/>
    public bool Local { get; init; }

    /// <inheritdoc cref="AclToken.AuthMethod"/>
    [JsonField(OmitEmpty = true)]
    public string AuthMethod { get; init; } = "";

    /// <inheritdoc cref="AclToken.ExpirationTime"/>
    [JsonField(OmitEmpty = true)]
    public GoTime? ExpirationTime { get; init; }

    /// <inheritdoc cref="AclToken.CreateTime"/>
    public GoTime CreateTime { get; init; } = GoTime.Zero;

    /// <inheritdoc cref="AclPolicy.Hash"/>
    public byte[]? Hash { get; init; }

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}
