using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Acl;

/// <summary>Creates the first management token. It is a write, though Consul gives it the fields of a read.</summary>
[WireRecord]
public sealed partial record AclBootstrapRequest : AclQuery
{
    /// <summary>Empty for a random secret.</summary>
    public string BootstrapSecret { get; init; } = "";
}

[WireRecord]
public sealed partial record AclTokenReadRequest : AclQuery
{
    public const string BySecret = "secret";
    public const string ByAccessor = "accessor";

    public string TokenID { get; init; } = "";

    /// <summary><see cref="BySecret"/> or <see cref="ByAccessor"/>.</summary>
    public string TokenIDType { get; init; } = "";

    /// <summary>Whether the reply should include the token's policies and roles.</summary>
    public bool Expanded { get; init; }
}

/// <summary>The reply of <c>ACL.TokenRead</c>.</summary>
[WireRecord]
public sealed partial record AclTokenReply : QueryMeta
{
    public AclToken? Token { get; init; }

    /// <summary>Whether the secret is hidden.</summary>
    public bool Redacted { get; init; }

    public string SourceDatacenter { get; init; } = "";

    public IReadOnlyList<AclPolicy>? ExpandedPolicies { get; init; }

    public IReadOnlyList<AclRole>? ExpandedRoles { get; init; }

    public IReadOnlyList<string>? NamespaceDefaultPolicyIDs { get; init; }

    public IReadOnlyList<string>? NamespaceDefaultRoleIDs { get; init; }

    [FieldName("AgentACLDefaultPolicy")]
    public string AgentAclDefaultPolicy { get; init; } = "";

    [FieldName("AgentACLDownPolicy")]
    public string AgentAclDownPolicy { get; init; } = "";

    public string ResolvedByAgent { get; init; } = "";
}

/// <summary>Creates, changes or clones a token.</summary>
[WireRecord]
public sealed partial record AclTokenSetRequest : AclWrite
{
    [FieldName("ACLToken")]
    public AclToken AclToken { get; init; } = AclToken.Empty;

    public bool Create { get; init; }
}

/// <summary>Deletes the token with an accessor ID.</summary>
[WireRecord]
public sealed partial record AclTokenDeleteRequest : AclWrite
{
    public string TokenID { get; init; } = "";
}

/// <summary>Lists tokens: all, or those of one policy, role, auth method or service.</summary>
[WireRecord]
public sealed partial record AclTokenListRequest : AclQuery
{
    public bool IncludeLocal { get; init; }

    public bool IncludeGlobal { get; init; }

    public string Policy { get; init; } = "";

    public string Role { get; init; } = "";

    public string AuthMethod { get; init; } = "";

    public string ServiceName { get; init; } = "";
}

/// <summary>The reply of <c>ACL.TokenList</c>.</summary>
[WireRecord]
public sealed partial record AclTokenListReply : QueryMeta
{
    public IReadOnlyList<AclTokenStub>? Tokens { get; init; }
}

[WireRecord]
public sealed partial record AclTokenBatchRequest : AclQuery
{
    public IReadOnlyList<string>? AccessorIDs { get; init; }
}

/// <summary>The reply of <c>ACL.TokenBatchRead</c>.</summary>
[WireRecord]
public sealed partial record AclTokenBatchReply : QueryMeta
{
    public IReadOnlyList<AclToken>? Tokens { get; init; }

    /// <summary>Whether the secrets are hidden.</summary>
    public bool Redacted { get; init; }

    /// <summary>Whether tokens were left out that the caller may not read.</summary>
    public bool Removed { get; init; }
}
