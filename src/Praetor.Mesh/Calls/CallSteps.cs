using Praetor.Mesh.Entries;
using Praetor.Mesh.Intentions;
using Praetor.Model.Catalog;
using Praetor.Model.Chains;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using static System.FormattableString;

namespace Praetor.Mesh.Calls;

/// <summary>Evaluates each condition of a call through the mesh, using the servers' replies. Pure.</summary>
public static class CallSteps
{
    // Most services fail a few calls, and an intention with permissions is meant to deny some.
    private const double DegradedShare = 0.1;
    private const double BrokenShare = 0.5;

    // A proxy needs a few seconds to restart, or to reconnect after a change of its permissions.
    private static readonly TimeSpan ReconnectTimeMax = TimeSpan.FromSeconds(20);

    public static CallStep Unexamined(string service, string cause) => StepKinds.Unexamined.About(service, cause);

    public static Upstream? FindUpstream(CheckServiceNode caller, string destination) =>
        caller.Service?.Proxy.Upstreams?.FirstOrDefault(it =>
            it is { CentrallyConfigured: false, DestinationType: "" or "service" } && it.DestinationName == destination
        );

    public static CallStep CheckCallers(string source, IReadOnlyList<CheckServiceNode> callers, string destination)
    {
        var lacking = callers.FirstOrDefault(it =>
            it.Service is { Kind: ServiceKinds.ConnectProxy, Proxy.Mode: not CentralConfig.Transparent }
            && FindUpstream(it, destination) is null
        );
        if (callers.Count == 0)
        {
            return StepKinds.SourceMissing.About(source);
        }

        if (lacking is not null)
        {
            return StepKinds.SourceUndeclared.About(source, GetName(lacking));
        }

        if (callers.Any(IsGateway))
        {
            return StepKinds.SourceGateway.About(source);
        }

        return StepKinds.SourceDeclared.About(source);
    }

    public static bool IsGateway(CheckServiceNode caller) =>
        caller.Service?.Kind is ServiceKinds.IngressGateway or ServiceKinds.ApiGateway;

    /// <summary>
    /// Returns the target and then the failover targets of each resolver that gets requests. A split of 0% gets no
    /// requests.
    /// </summary>
    public static List<List<ChainTarget>> ListTargets(DiscoveryChain chain)
    {
        var nodes = chain.Nodes?.Values ?? [];
        var used = nodes
            .SelectMany(static it => it.Splits ?? [])
            .Where(static it => it.Weight > 0)
            .Select(static it => it.NextNode)
            .Concat(nodes.SelectMany(static it => it.Routes ?? []).Select(static it => it.NextNode))
            .Append(chain.StartNode);
        return
        [
            .. used.Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal)
                .Select(name => chain.Nodes?.GetValueOrDefault(name)?.Resolver)
                .OfType<ChainResolver>()
                .Select(static it => (it.Failover?.Targets ?? []).Prepend(it.Target))
                .Select(ids => ids.Select(id => chain.Targets?.GetValueOrDefault(id) ?? ChainTarget.Empty).ToList()),
        ];
    }

    public static CallStep DescribeRoute(string destination, IEnumerable<ChainTarget> targets) =>
        StepKinds.RouteFound.About(destination, string.Join(", ", targets.Select(GetName)));

    public static CallStep CheckIntention(Intention? deciding, string service, bool allowsByDefault)
    {
        if (deciding is null)
        {
            return (allowsByDefault ? StepKinds.IntentionDefaultAllows : StepKinds.IntentionDefaultDenies).About(
                service
            );
        }

        var kind = ClassifyKind(deciding, allowsByDefault);
        return kind.About(service, Join($"{deciding.SourceName} => {deciding.DestinationName}", deciding.Description));
    }

    private static CallStep ClassifyKind(Intention deciding, bool allowsByDefault)
    {
        if (CallGraph.IsConditional(deciding))
        {
            return StepKinds.IntentionConditional;
        }

        return IntentionSet.AllowsConnection(deciding, allowsByDefault)
            ? StepKinds.IntentionAllows
            : StepKinds.IntentionDenies;
    }

    public static CallStep CheckInstances(ChainTarget target, IReadOnlyList<CheckServiceNode> instances)
    {
        if (instances.Count == 0)
        {
            var kind = target.Subset.Filter.Length > 0 ? StepKinds.InstancesSubsetEmpty : StepKinds.InstancesMissing;
            return kind.About(target.Service, Join(GetName(target), target.Subset.Filter));
        }

        var healthy = instances.Count(it =>
            target.Subset.OnlyPassing ? InstanceFilter.IsPassing(it) : InstanceFilter.IsNotCritical(it)
        );
        var counted = Invariant($"{GetName(target)}: {healthy}/{instances.Count}");
        var checks = instances[0].Checks ?? [];
        var failing =
            checks.FirstOrDefault(static it => it.Status == HealthStatus.Critical)
            ?? checks.FirstOrDefault(static it => it.Status != HealthStatus.Passing);
        return healthy > 0
            ? StepKinds.InstancesHealthy.About(target.Service, counted)
            : StepKinds.InstancesUnhealthy.About(target.Service, Join(counted, failing?.Name, failing?.Output));
    }

    /// <summary>
    /// Evaluates the certificates and the configuration of a service's proxies. Reports about instances that are not in
    /// the catalog are ignored.
    /// </summary>
    public static IEnumerable<CallStep> CheckProxies(
        string service,
        IEnumerable<CheckServiceNode> instances,
        IEnumerable<ProxyStatus> reported,
        DateTimeOffset now
    )
    {
        var byName = reported.ToLookup(static it => $"{it.Node}/{it.ID}", StringComparer.Ordinal);
        var proxies = (
            from instance in instances
            where instance.Service?.Kind == ServiceKinds.ConnectProxy || IsGateway(instance)
            from status in byName[GetName(instance)].DefaultIfEmpty(ProxyStatus.Empty)
            select (Name: GetName(instance), Status: status)
        ).ToList();
        var certified = proxies.Where(static it => it.Status.SigningKeyID.Length > 0).ToList();
        if (certified.Count > 0)
        {
            var expired = certified.Find(it => HasExpired(it.Status, now)).Name;
            yield return expired is null
                ? StepKinds.CertificateValid.About(service)
                : StepKinds.CertificateExpired.About(service, expired);
        }

        var ofGateways = GatewaySteps.Check(proxies.Select(static it => it.Status), now).ToList();
        foreach (var (_, step) in ofGateways)
        {
            yield return step;
        }

        var faults = proxies.Where(static it => it.Status.State != ProxyStatus.Current).ToList();
        foreach (var (name, status) in faults.DistinctBy(static it => it.Status.State, StringComparer.Ordinal))
        {
            yield return ClassifyFault(status).About(service, Join([name, .. status.Notes ?? []]));
        }

        if (proxies.Count > 0 && faults.Count == 0 && ofGateways.Count == 0)
        {
            yield return StepKinds.ProxyCurrent.About(service);
        }
    }

    /// <summary>A correct configuration does not prove that calls work, so the lack of calls is a step too.</summary>
    public static IEnumerable<CallStep> CheckTraffic(string destination, IEnumerable<EdgeTraffic> edges) =>
        edges.Select(CheckTraffic).OfType<CallStep>().DefaultIfEmpty(StepKinds.CallsUnknown.About(destination));

    /// <summary>What built-in proxies have observed; null if there were no recent calls.</summary>
    public static CallStep? CheckTraffic(EdgeTraffic edge)
    {
        var error = edge.LastError.Length > 0 ? $"Last error of a proxy: {edge.LastError}" : "";
        if (edge.Rate == 0)
        {
            return edge.LastCallFailed ? StepKinds.CallsFailedLast.About(edge.Destination, error) : null;
        }

        var calls = Invariant($"of {edge.Rate:0.##} calls per second");
        var (denied, failed) = (edge.DeniedRate / edge.Rate, edge.FailedRate / edge.Rate);
        if (denied > BrokenShare)
        {
            return StepKinds.CallsDenied.About(edge.Destination, Invariant($"{100 * denied:0}% {calls} are denied"));
        }

        var counted = Invariant($"{100 * failed:0}% {calls} fail");
        if (failed < DegradedShare)
        {
            // A connection without a response is no failure, because protocols such as syslog never respond.
            var limit =
                edge.MeanMilliseconds > 0 ? "" : ". For TCP, this shows only that the service accepts connections";
            return edge.IsUnconfirmed
                ? StepKinds.CallsUnconfirmed.About(edge.Destination)
                : StepKinds.CallsPass.About(edge.Destination, counted + limit);
        }

        var kind = failed > BrokenShare ? StepKinds.CallsFail : StepKinds.CallsDegraded;
        var cause = error.Length > 0 ? error : "The destination responds with a status of 500 or higher";
        return kind.About(edge.Destination, $"{counted}. {cause}");
    }

    /// <summary>
    /// Moves the proxies that reject their configuration to the front. Such a proxy closes its listeners, so the
    /// failing checks and calls are only symptoms.
    /// </summary>
    public static IEnumerable<CallStep> CausesFirst(IEnumerable<CallStep> steps) =>
        steps.OrderBy(static it => it.Kind != StepKinds.ProxyRejecting.Kind);

    /// <summary>A proxy that has never had a stream may be Consul's own proxy, which uses only the HTTP API.</summary>
    internal static bool HasLostStream(ProxyStatus proxy, DateTimeOffset now) =>
        !proxy.DisconnectedAt.IsZero && now - proxy.DisconnectedAt.ToDateTimeOffset() >= ReconnectTimeMax;

    internal static bool HasExpired(ProxyStatus proxy, DateTimeOffset now) =>
        proxy.SigningKeyID.Length > 0 && proxy.ValidBefore.ToDateTimeOffset() <= TimeAt(proxy, now);

    /// <summary>A wrong clock on the leader does not make the certificate of a proxy invalid.</summary>
    internal static DateTimeOffset TimeAt(ProxyStatus proxy, DateTimeOffset now) =>
        proxy.ReportedAt.IsZero ? now : proxy.ReportedAt.ToDateTimeOffset();

    private static CallStep ClassifyFault(ProxyStatus proxy) =>
        proxy.State switch
        {
            ProxyStatus.Rejecting => StepKinds.ProxyRejecting,
            ProxyStatus.Disconnected => StepKinds.ProxyDisconnected,
            ProxyStatus.Waiting or ProxyStatus.Updating => StepKinds.ProxyBehind,
            _ => StepKinds.ProxyUnreported,
        };

    private static string GetName(CheckServiceNode instance) => $"{instance.Node?.Name}/{instance.Service?.ID}";

    private static string GetName(ChainTarget target) =>
        $"{target.ServiceSubset}.{target.Service} ({(target.Peer.Length > 0 ? target.Peer : target.Datacenter)})".TrimStart(
            '.'
        );

    private static string Join(params string?[] parts) =>
        string.Join(": ", parts.Where(static it => !string.IsNullOrEmpty(it)));
}
