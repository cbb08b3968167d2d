using Praetor.Acl.Authorizer;
using Praetor.Model.Acl;

namespace Praetor.Acl.Rules;

/// <summary>
/// The two policies that every cluster has. Their texts equal those of Consul 1.16 and 1.22 byte for byte, because a
/// Consul leader rewrites a policy that differs.
/// </summary>
public static class BuiltinPolicies
{
    public const string ManagementId = ReservedAclIds.ManagementPolicy;
    public const string ManagementName = "global-management";
    public const string ReadOnlyId = ReservedAclIds.ReadOnlyPolicy;
    public const string ReadOnlyName = "builtin/global-read-only";

    public static string ManagementRules => Everything("write");

    public static string ReadOnlyRules => Everything("read");

    /// <summary>Whether stored rules grant every permission that the rules of a built-in policy grant.</summary>
    /// <param name="stored">Any text. Rules that cannot be parsed grant nothing.</param>
    /// <param name="builtin"><see cref="ManagementRules"/> or <see cref="ReadOnlyRules"/>.</param>
    public static bool GrantsAll(string stored, string builtin)
    {
        if (
            !PolicyParser.TryParse(stored, out var granted, out _)
            || !PolicyParser.TryParse(builtin, out var wanted, out _)
        )
        {
            return false;
        }

        var rules = new RuleSet(granted, allowsByDefault: false);
        return wanted.All(rule =>
        {
            var access = rule.Level == RuleLevel.Write ? AclAccess.Write : AclAccess.Read;
            return rules.Allows(rules.DecideAll(rule.Resource, access, rule.Name.Span), rule.Resource, access);
        });
    }

    private static string Everything(string level)
    {
        return Single("acl")
            + All("agent")
            + All("event")
            + All("key")
            + Single("keyring")
            + All("node")
            + Single("operator")
            + Single("mesh")
            + Single("peering")
            + All("query")
            + All("service", $"\tintentions = \"{level}\"\n")
            + All("session");

        string Single(string resource) => $"\n{resource} = \"{level}\"";

        string All(string resource, string more = "") =>
            $"\n{resource}_prefix \"\" {{\n\tpolicy = \"{level}\"\n{more}}}";
    }
}
