using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ExternalChecks;
using Praetor.Model.Operations;
using Praetor.Model.Services;
using Praetor.State;
using Praetor.State.Catalog;
using Praetor.State.Watches;

namespace Praetor.Server.ExternalChecks;

/// <summary>Reads the cluster setting and the checks of external nodes from the state. Pure.</summary>
internal static class ExternalCatalog
{
    // This is consul-esm's default.
    private static readonly GoDuration IntervalDefault = GoDuration.FromSeconds(30);

    // A probe counts against the concurrency limit until its timeout.
    private static readonly GoDuration TimeoutMax = GoDuration.FromSeconds(60);

    private static readonly WireMap<string> ExternalMeta = WireMap.FromArrays<string>(
        [ExternalNodes.MetaKey],
        ["true"]
    );

    /// <summary>Returns an empty list while the feature is off.</summary>
    public static IReadOnlyList<string> GetNetworks(StateView view, WatchSet? watch) =>
        view.SystemMetadata(watch, ExternalCheckSetting.MetadataKey).Value?.Value.Split(',') ?? [];

    public static bool IsOn(StateView view) => GetNetworks(view, watch: null).Count > 0;

    public static bool HasTarget(HealthCheck check) => check.Definition is { Http: not "" } or { Tcp: not "" };

    /// <summary>Lists the checks that the leader runs while the feature is on. A peer's are never among them.</summary>
    public static IReadOnlyList<HealthCheck> ListChecks(StateView view, WatchSet? watch) =>
        [
            .. view.Nodes(watch, peer: "", ExternalMeta)
                .Value.SelectMany(node => view.NodeChecks(watch, node.Name, peer: "").Value)
                .Where(HasTarget),
        ];

    /// <summary>
    /// Copies the stored result into each unchanged external check that is registered without a status. The default
    /// status is critical, which would remove a healthy service from DNS until the next probe.
    /// </summary>
    public static RegisterRequest KeepResults(RegisterRequest request, StateView view)
    {
        if (request.Checks is not { } checks || !checks.Any(HasTarget) || !IsOn(view))
        {
            return request;
        }

        var staysExternal =
            ExternalNodes.IsExternal(view.FindNodeByName(request.Node, peer: ""))
            && (request.SkipNodeUpdate || ExternalNodes.IsExternal(RegisteredNode.From(request)));
        return staysExternal ? request with { Checks = [.. checks.Select(it => KeepResult(it, view))] } : request;
    }

    private static HealthCheck KeepResult(HealthCheck check, StateView view) =>
        check.Status.Length == 0
        && HasTarget(check)
        && view.FindCheck(check.Node, check.CheckID, peer: "") is { } stored
        && stored.ServiceID == check.ServiceID
        && stored.Definition.SameContent(check.Definition)
            ? check with
            {
                Status = stored.Status,
                Output = stored.Output,
            }
            : check;

    public static IEnumerable<DowngradeObstacle> ListDowngradeObstacles(StateView view) =>
        from check in IsOn(view) ? ListChecks(view, watch: null) : []
        select new DowngradeObstacle
        {
            Kind = "check",
            Name = $"{check.Node}/{check.CheckID}",
            Uses = "external checks; under Consul, the check keeps its last status",
        };

    /// <summary>Copies only the HTTP and TCP fields, so that a definition can never run a command.</summary>
    public static CheckType ToCheckType(HealthCheckDefinition definition) =>
        new()
        {
            Http = definition.Http,
            Method = definition.Method,
            Header = definition.Header,
            Body = definition.Body,
            DisableRedirects = definition.DisableRedirects,
            Tcp = definition.Tcp,
            TcpUseTls = definition.TcpUseTls,
            TlsServerName = definition.TlsServerName,
            TlsSkipVerify = definition.TlsSkipVerify,
            Interval = definition.Interval > GoDuration.Zero ? definition.Interval : IntervalDefault,
            Timeout = definition.Timeout < TimeoutMax ? definition.Timeout : TimeoutMax,
        };
}
