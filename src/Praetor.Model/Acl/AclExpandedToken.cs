using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>A token with its linked policies and roles, as the HTTP API returns it.</summary>
[JsonRecord(GoType = "structs.ACLTokenExpanded")]
public sealed partial record AclExpandedToken
{
    [JsonField(Inline = true)]
    public AclToken Token { get; init; } = AclToken.Empty;

    /// <summary>The policies that apply to the token, with their rules.</summary>
    public IReadOnlyList<AclPolicy>? ExpandedPolicies { get; init; }

    /// <summary>The complete roles that are linked to the token.</summary>
    public IReadOnlyList<AclRole>? ExpandedRoles { get; init; }

    /// <summary>This field is always empty, because Praetor has no namespaces.</summary>
    public IReadOnlyList<string>? NamespaceDefaultPolicyIDs { get; init; }

    /// <summary>This field is always empty, because Praetor has no namespaces.</summary>
    public IReadOnlyList<string>? NamespaceDefaultRoleIDs { get; init; }

    /// <summary>The <c>acl.default_policy</c> setting of the server that resolved the token.</summary>
    [FieldName("AgentACLDefaultPolicy")]
    public string AgentAclDefaultPolicy { get; init; } = "";

    /// <summary>The <c>acl.down_policy</c> setting of the server that resolved the token.</summary>
    [FieldName("AgentACLDownPolicy")]
    public string AgentAclDownPolicy { get; init; } = "";

    /// <summary>The node name of the server that resolved the token.</summary>
    public string ResolvedByAgent { get; init; } = "";
}
