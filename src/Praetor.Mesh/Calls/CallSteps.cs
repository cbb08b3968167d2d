using Praetor.Mesh.Entries;
using Praetor.Mesh.Intentions;
using Praetor.Model.Catalog;
using Praetor.Model.Chains;
using Praetor.Model.Diagnosis;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using static System.FormattableString;

namespace Praetor.Mesh.Calls;

/// <summary>Evaluates each condition of a call through the mesh, using the servers' replies. Pure.</summary>
public static class CallSteps
{
    // A proxy needs a few seconds to restart, or to reconnect after a change of its permissions.
    private static readonly TimeSpan ReconnectTimeMax = TimeSpan.FromSeconds(20);

    private static readonly string[] CauseKinds =
    [
        StepKinds.ProxyRejecting.Kind,
        FindingKinds.ProxyNoListener,
        FindingKinds.GatewayCertificate,
        StepKinds.Cause,
    ];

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

        return StepKinds.SourceDeclared.About(source);
    }

    /// <param name="gateway">The name of an ingress gateway or an API gateway.</param>
    /// <param name="isRouted">Whether a listener or a route of the gateway leads to the destination.</param>
    public static CallStep CheckGatewayRoute(string gateway, bool isRouted) =>
        (isRouted ? StepKinds.SourceRouted : StepKinds.SourceUnrouted).About(gateway);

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

        List<CallStep> ofListeners =
        [
            .. GatewaySteps.Check(proxies.Select(static it => it.Status), now).Select(static it => it.Step),
            .. proxies
                .Where(static it => FindListenError(it.Status) is not null)
                .Take(1)
                .Select(it => StepKinds.ProxyNoListener.About(service, Join(it.Name, FindListenError(it.Status)))),
        ];
        foreach (var step in ofListeners)
        {
            yield return step;
        }

        var faults = proxies.Where(static it => it.Status.State != ProxyStatus.Current).ToList();
        foreach (var (name, status) in faults.DistinctBy(static it => it.Status.State, StringComparer.Ordinal))
        {
            yield return ClassifyFault(status).About(service, Join([name, .. status.Notes ?? []]));
        }

        if (proxies.Count > 0 && faults.Count == 0 && ofListeners.Count == 0)
        {
            yield return StepKinds.ProxyCurrent.About(service);
        }
    }

    /// <summary>
    /// Moves the causes to the front, because the failing checks and calls are then only symptoms. The other steps keep
    /// the order of the call's path.
    /// </summary>
    public static IEnumerable<CallStep> CausesFirst(IEnumerable<CallStep> steps) =>
        steps.OrderBy(static it => Array.IndexOf(CauseKinds, it.Kind) is >= 0 and var rank ? rank : CauseKinds.Length);

    /// <summary>Why a sidecar cannot open a port; null if it can open all of them, and for a gateway.</summary>
    internal static string? FindListenError(ProxyStatus proxy) =>
        proxy is { Kind: ServiceKinds.ConnectProxy, HasNoListener: true, Notes: [.., var error] } ? error : null;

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
