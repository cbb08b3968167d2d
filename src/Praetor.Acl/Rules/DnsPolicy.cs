using Praetor.Acl.Authorizer;

namespace Praetor.Acl.Rules;

/// <summary>Decides which policies the cluster's DNS token may have. Every node gets that token.</summary>
public static class DnsPolicy
{
    /// <summary>Why a policy allows more than DNS needs; null if it does not.</summary>
    /// <param name="name">The policy's name, for the message.</param>
    /// <param name="rules">The policy's text.</param>
    public static string? Validate(string name, string rules) =>
        PolicyParser.TryParse(rules, out var parsed, out _) && parsed.All(IsForDns)
            ? null
            : $"the policy {name} allows more than reading nodes, services and prepared queries";

    // Reading a service implies reading its intentions.
    private static bool IsForDns(Rule rule) =>
        rule.Level == RuleLevel.Deny
        || (
            rule.Level == RuleLevel.Read
            && rule.Resource is AclResource.Node or AclResource.Service or AclResource.Intention or AclResource.Query
        );
}
