using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Membership;
using Praetor.Model.Mesh;
using Praetor.Model.Versions;
using static Praetor.Mesh.Intentions.ConsulEnforcement;

namespace Praetor.Migration.Findings;

/// <summary>
/// Finds the intentions that Praetor's proxies would enforce differently from Envoy under Consul 1.16.
/// </summary>
internal static class IntentionFindings
{
    public static IEnumerable<Finding> Examine(ClusterInventory cluster)
    {
        // If the default policy is unknown, skip the findings that depend on it. A separate finding reports that the
        // agent's settings could not be read.
        var allowsByDefault = cluster.Agent?.AllowsWithoutIntention;
        var queriesAgent =
            cluster.Members.Count > 0
            && cluster.Members.All(static it =>
                MemberVersion.Parse(it.Tags) is { } version && version < VersionFindings.IntentionsAreEntries
            );
        var normalizesPaths =
            cluster.Members.Count > 0
            && cluster.Members.All(static it => MemberVersion.ReadLevel(it.Tags) >= FeatureLevel.Consul122);
        return
        [
            .. allowsByDefault is { } allows && !queriesAgent
                ? IgnoredPrecedences(cluster.Intentions, allows)
                    .Select(static it => ReportIgnoredPrecedence(it.Exception, it.Deciding))
                : [],
            .. CheckJwts(cluster, allowsByDefault == true),
            .. normalizesPaths ? [] : CheckPaths(cluster.Intentions),
        ];
    }

    private static Finding ReportIgnoredPrecedence(Intention exception, Intention deciding)
    {
        var inConsul = exception.Action == "allow" ? "allows" : "denies";
        var inPraetor = deciding.Permissions is { Count: > 0 } ? "apply HTTP permissions to" : deciding.Action;
        return new(
            Severity.WouldBreak,
            Areas.Intentions,
            $"connections {GetName(exception with { DestinationName = deciding.DestinationName })}",
            $"Under Consul, Envoy {inConsul} these connections because of the intention {GetName(exception)}. Praetor would {inPraetor} them, because the destination's intention for the source \"*\" has the higher precedence.",
            $"To keep the current behaviour, create an intention with the action {exception.Action} that names both the source and the destination."
        );
    }

    private static IEnumerable<Finding> CheckJwts(ClusterInventory cluster, bool allowsByDefault)
    {
        var entries = cluster.IndexEntries();
        foreach (var intention in cluster.Intentions.Where(RequiresJwt))
        {
            var subject = $"intention {GetName(intention)}";
            if (HasTcpDestination(intention, entries))
            {
                yield return new(
                    Severity.WouldBreak,
                    Areas.Intentions,
                    subject,
                    "The intention requires a JWT, but no config entry gives the destination an HTTP protocol. Consul ignores the requirement on TCP, and Praetor would deny all connections.",
                    "Remove the JWT requirement, or set an HTTP protocol in the destination's service-defaults."
                );
            }
            else if (allowsByDefault || intention.DestinationName == ServiceIntentions.Wildcard)
            {
                yield return new(
                    Severity.BehavesDifferently,
                    Areas.Intentions,
                    subject,
                    "The intention requires a JWT. Consul 1.16 does not enforce that under default allow or for a TCP service, and Praetor denies every client without a valid JWT.",
                    "Make sure that the clients send a valid JWT, or remove the requirement."
                );
            }
        }
    }

    private static IEnumerable<Finding> CheckPaths(IReadOnlyList<Intention> intentions) =>
        from intention in intentions
        where MatchesPaths(intention)
        select new Finding(
            Severity.BehavesDifferently,
            Areas.Intentions,
            $"intention {GetName(intention)}",
            "The intention matches paths. Praetor normalizes a path before it evaluates intentions, and Consul 1.16 does not. For example, /public/../admin counts as /admin.",
            "Make sure that no client depends on paths with dot segments, or on their percent-encoding."
        );
}
