using Praetor.Acl.Tokens;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Versions;
using Praetor.State;
using static Praetor.Mesh.Intentions.ConsulEnforcement;

namespace Praetor.Server.Verification;

/// <summary>
/// Finds the access rules that Consul would not enforce. These rules do not harm Consul servers, so they must not
/// prevent a Consul server from joining.
/// </summary>
internal static class UnenforcedRules
{
    /// <param name="acl">This server's settings. All agents are assumed to have the same defaults.</param>
    /// <param name="level">The level of the Consul release. A rule counts as enforced only if that was observed.</param>
    public static List<DowngradeObstacle> In(StateView view, AclSettings acl, FeatureLevel level)
    {
        var isOlder = level < FeatureLevel.Consul122;
        var entries = view.EntrySet(null).Value;
        try
        {
            return
            [
                .. isOlder ? CheckDefault(acl) : [],
                .. CheckIntentions(view.Intentions(null), entries, acl.AllowsByDefault),
                .. isOlder ? CheckPaths(view.Intentions(null)) : [],
                .. CheckGateways(entries),
            ];
        }
        catch (WireFormatException)
        {
            // The report must still name the config entry that cannot be decoded.
            return [Rule("intention", "*", "rules that were not checked, because a config entry cannot be decoded")];
        }
    }

    private static IEnumerable<DowngradeObstacle> CheckDefault(AclSettings acl)
    {
        var inConsul = acl with { DefaultIntentionPolicy = "" };
        if (
            inConsul.AllowsWithoutIntention != acl.AllowsWithoutIntention
            || inConsul.ProxiesAllowWithoutIntention != acl.ProxiesAllowWithoutIntention
        )
        {
            yield return Rule(
                "setting",
                "default_intention_policy",
                $"the default {acl.DefaultIntentionPolicy}, which Consul replaces with the default of the ACLs"
            );
        }
    }

    private static IEnumerable<DowngradeObstacle> CheckIntentions(
        IReadOnlyList<Intention> intentions,
        EntrySet entries,
        bool allowsByDefault
    )
    {
        foreach (var (exception, deciding) in IgnoredPrecedences(intentions, allowsByDefault))
        {
            yield return Rule(
                "intention",
                GetName(deciding),
                $"precedence over the {exception.Action} intention {GetName(exception)}, which Consul ignores"
            );
        }

        foreach (var intention in intentions.Where(RequiresJwt))
        {
            if (
                allowsByDefault
                || intention.DestinationName == ServiceIntentions.Wildcard
                || HasTcpDestination(intention, entries)
            )
            {
                yield return Rule(
                    "intention",
                    GetName(intention),
                    "a JWT requirement, which Consul ignores under default allow and for TCP services"
                );
            }
        }
    }

    private static IEnumerable<DowngradeObstacle> CheckPaths(IReadOnlyList<Intention> intentions) =>
        from intention in intentions
        where MatchesPaths(intention)
        select Rule(
            "intention",
            GetName(intention),
            "a path rule, which a path such as /x/../admin bypasses under Consul"
        );

    private static IEnumerable<DowngradeObstacle> CheckGateways(EntrySet entries) =>
        from entry in entries.ListKind(ConfigEntryKinds.ApiGateway)
        where (entry.As<ApiGateway>().Listeners ?? []).Any(static it => it.Tls.RestrictsHandshake())
        select Rule(entry.Kind, entry.Name, "TLS versions or cipher suites, which Consul ignores");

    private static DowngradeObstacle Rule(string kind, string name, string uses) =>
        new()
        {
            Kind = kind,
            Name = name,
            Uses = uses,
            Unenforced = true,
        };
}
