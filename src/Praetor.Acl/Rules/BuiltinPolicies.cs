using Praetor.Model.Acl;

namespace Praetor.Acl.Rules;

/// <summary>
/// The two policies that every cluster has. Their texts equal Consul's byte for byte, since a leader rewrites a policy
/// that differs.
/// </summary>
public static class BuiltinPolicies
{
    public const string ManagementId = ReservedAclIds.ManagementPolicy;
    public const string ManagementName = "global-management";
    public const string ReadOnlyId = ReservedAclIds.ReadOnlyPolicy;
    public const string ReadOnlyName = "builtin/global-read-only";

    public static string ManagementRules => Everything("write");

    public static string ReadOnlyRules => Everything("read");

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
