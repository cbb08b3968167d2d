using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>
/// The response of <c>/v1/acl/explain</c>, which says why a token has or lacks a permission. Consul does not have this
/// endpoint.
/// </summary>
[JsonRecord]
public sealed partial record AclExplanation
{
    /// <summary>The accessor ID of the token that was evaluated.</summary>
    public string AccessorID { get; init; } = "";

    /// <summary>Whether the token has the permission.</summary>
    public bool Allow { get; init; }

    /// <summary>A sentence that explains the decision.</summary>
    public string Reason { get; init; } = "";

    /// <summary>
    /// The token's matching rules, starting with the rules that decide. If no rule decides, the default policy applies.
    /// </summary>
    public IReadOnlyList<AclExplainedRule>? Rules { get; init; }
}

/// <summary>A rule, and how the token got it.</summary>
[JsonRecord]
public sealed partial record AclExplainedRule
{
    /// <summary>The rule as it is written in a policy, for example <c>key_prefix "app/"</c>.</summary>
    public string Rule { get; init; } = "";

    /// <summary>The access level of the rule, which is <c>read</c>, <c>list</c>, <c>write</c> or <c>deny</c>.</summary>
    public string Level { get; init; } = "";

    /// <summary>
    /// The origin of the rule, which is <c>policy</c>, <c>service-identity</c>, <c>node-identity</c> or
    /// <c>templated-policy</c>.
    /// </summary>
    public string Source { get; init; } = "";

    /// <summary>The ID of the policy, if the source is a policy.</summary>
    public string SourceID { get; init; } = "";

    /// <summary>The name of the policy, identity or template.</summary>
    public string SourceName { get; init; } = "";

    /// <summary>
    /// The ID of the role through which the token has the rule. The ID is empty if no role is involved.
    /// </summary>
    public string RoleID { get; init; } = "";

    /// <summary>The name of the role in <c>RoleID</c>.</summary>
    public string RoleName { get; init; } = "";

    /// <summary>Whether this rule determines the result.</summary>
    public bool Decides { get; init; }
}
