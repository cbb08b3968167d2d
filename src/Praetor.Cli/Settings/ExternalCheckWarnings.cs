using Praetor.Cli.Output;
using Praetor.Model.Catalog;
using Praetor.Model.ExternalChecks;
using Praetor.RestClient;

namespace Praetor.Cli.Settings;

/// <summary>Names what needs an operator's attention when the leader runs the external checks.</summary>
internal static class ExternalCheckWarnings
{
    // These are the names that consul-esm uses by default.
    private const string MonitorService = "consul-esm";
    private const string PingCheck = "externalNodeHealth";
    private const string PingMetaKey = "external-probe";

    /// <summary>Returns the lines to print, which are none if nothing needs attention.</summary>
    public static async Task<IReadOnlyList<string>> ReadAsync(ApiClient client, CancellationToken cancellationToken)
    {
        var external = new ReadOptions
        {
            NodeMeta = new Dictionary<string, string> { [ExternalNodes.MetaKey] = "true" },
        };
        var nodes = await client.Catalog.NodesAsync(external, cancellationToken);
        var checks = await client.Health.StateAsync(HealthStatus.Any, external, cancellationToken);
        var monitors = await client.Health.ServiceAsync(
            MonitorService,
            [],
            passingOnly: true,
            new(),
            cancellationToken
        );
        List<string> lines =
        [
            .. Format(
                "consul-esm still runs on these nodes. Stop it, because consul-esm and the leader overwrite each other's results.",
                monitors.Value.Select(static it => it.Node?.Name ?? "").Distinct()
            ),
            .. Format(
                $"The leader does not ping these nodes. Give each node an HTTP or TCP check, and only then remove its check {PingCheck}, which keeps its last status.",
                ListPingedNodes(nodes.Value, checks.Value)
            ),
            .. Format(
                "The leader does not run gRPC or other types of checks, so these checks keep their last status. Replace them with HTTP or TCP checks.",
                checks.Value.Where(IsUnsupported).Select(static it => $"{it.Node}/{it.CheckID}")
            ),
            .. Format(
                "These checks deregister their service if they pass once and then fail for the given time, or for 1m if that is longer. To keep a service, remove DeregisterCriticalServiceAfter.",
                from check in checks.Value
                let limit = check.Definition.DeregisterCriticalServiceAfter
                where HasTarget(check) && check.ServiceID.Length > 0 && limit.Nanoseconds > 0
                select $"{check.Node}/{check.CheckID}: {limit}"
            ),
        ];
        if (nodes.IsFiltered || checks.IsFiltered || monitors.IsFiltered)
        {
            lines.Add("Warning: Further checks may need attention. Use a token that can read all nodes and services.");
        }

        return lines;
    }

    // Names come from the catalog, so they must not be able to forge a line.
    private static IEnumerable<string> Format(string warning, IEnumerable<string> subjects) =>
        subjects.Select(static it => $"  {Columns.Printable(it)}").ToList() is { Count: > 0 } lines
            ? ["", $"Warning: {warning}", .. lines]
            : [];

    /// <summary>Lists the nodes that still have the result of a ping, or that ask for a ping and get no probe.</summary>
    private static IEnumerable<string> ListPingedNodes(IReadOnlyList<Node> nodes, IReadOnlyList<HealthCheck> checks)
    {
        var pings = checks.Where(static it => it.CheckID == PingCheck && !HasTarget(it));
        return nodes
            .Where(static it => it.Meta?.GetValueOrDefault(PingMetaKey) == "true")
            .Select(static it => it.Name)
            .Except(checks.Where(HasTarget).Select(static it => it.Node))
            .Union(pings.Select(static it => it.Node))
            .Order(StringComparer.Ordinal);
    }

    private static bool HasTarget(HealthCheck check) => check.Definition is { Http: not "" } or { Tcp: not "" };

    // The servers update a session check without a probe.
    private static bool IsUnsupported(HealthCheck check) =>
        !HasTarget(check)
        && check.Definition.SessionName.Length == 0
        && !check.Definition.SameContent(HealthCheckDefinition.Empty);
}
