using System.Text;
using Praetor.Acl.Rules;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Acl.Authorizer;

/// <summary>
/// Explains which rule decides a request. It uses the same <see cref="RuleSet"/> as the enforcement, so the two cannot
/// disagree.
/// </summary>
public static class Explanations
{
    public static AclExplanation Explain(
        this Authorizer permissions,
        AclResource resource,
        AclAccess access,
        string name
    )
    {
        var bytes = Encoding.UTF8.GetBytes(name);
        var deciding = permissions.Rules.Decide(resource, access, bytes);
        var allows = permissions.Rules.Allows(deciding, resource, access);
        var rules = permissions
            .Sources.SelectMany(source =>
                ParseRules(source).Where(Matches).Select(rule => Describe(rule, source, rule == deciding))
            )
            .ToList();
        var verdict =
            $"{(allows ? "allows" : "does not allow")} {resource.Name}:{access.Name}"
            + (resource.HasNames ? $" on {GoQuote.Quote(name)}" : "");
        return new AclExplanation
        {
            AccessorID = permissions.AccessorId,
            Allow = allows,
            Reason = DescribeReason(permissions, rules, verdict),
            Rules = [.. rules.Where(rule => rule.Decides), .. rules.Where(rule => !rule.Decides)],
        };

        // Match the deciding rule's resource, because an operator rule can decide a mesh request.
        bool Matches(Rule rule) =>
            rule == deciding || (rule.Resource == (deciding?.Resource ?? resource) && rule.Matches(bytes));
    }

    private static string DescribeReason(Authorizer permissions, List<AclExplainedRule> rules, string verdict)
    {
        if (rules.Find(rule => rule.Decides) is { } first)
        {
            return $"The rule {first.Rule} ({first.Level}) of {DescribeOrigin(first)} {verdict}.";
        }

        if (permissions.Token is null)
        {
            return $"The built-in identity {GoQuote.Quote(permissions.AccessorId)} {verdict}.";
        }

        return $"No rule of the token matches, and the default policy {verdict}."
            + string.Concat(
                permissions.PoliciesElsewhere.Select(static it =>
                    $" The policy {GoQuote.Quote(it)} is limited to other datacenters."
                )
            );
    }

    private static IReadOnlyList<Rule> ParseRules(RuleSource source) =>
        PolicyParser.TryParse(source.Text, out var rules, out _) ? rules : [];

    private static AclExplainedRule Describe(Rule rule, RuleSource source, bool decides) =>
        new()
        {
            Rule = FormatRule(rule),
            Level = NameCase.Lower(rule.Level.ToString()),
            Source = source.Kind,
            SourceID = source.Id,
            SourceName = source.Name,
            RoleID = source.Role?.ID ?? "",
            RoleName = source.Role?.Name ?? "",
            Decides = decides,
        };

    private static string FormatRule(Rule rule)
    {
        if (rule.Resource == AclResource.Intention)
        {
            return FormatRule(rule with { Resource = AclResource.Service }) + " intentions";
        }

        if (rule.Resource.HasNames)
        {
            return $"{rule.Resource.Name}{(rule.IsPrefix ? "_prefix" : "")} {GoQuote.Quote(rule.Name.ToString())}";
        }

        return rule.Resource.Name;
    }

    private static string DescribeOrigin(AclExplainedRule rule) =>
        $"{rule.Source.Replace('-', ' ')} {GoQuote.Quote(rule.SourceName)}"
        + (rule.RoleID.Length > 0 ? $" of role {GoQuote.Quote(rule.RoleName)}" : "");
}
