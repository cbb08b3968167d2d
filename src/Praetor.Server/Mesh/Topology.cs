using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Entries;
using Praetor.Mesh.Intentions;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.Server.Gateways;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Mesh;

/// <summary>
/// Derives one service's upstreams and downstreams from registrations, config entries and intentions. An instance
/// serves one query. Pure.
/// </summary>
/// <param name="view">The version of the state that is read.</param>
/// <param name="watch">Records everything that the results depend on.</param>
/// <param name="service">The name of the service, or of a gateway.</param>
/// <param name="allowsByDefault">Whether a call is allowed if no intention matches.</param>
internal sealed class Topology(StateView view, WatchSet? watch, string service, bool allowsByDefault)
{
    private readonly EntrySet _entries = view.EntrySet(watch).Value;
    private ulong _index = view.IntentionsIndex;

    /// <summary>The local datacenter, which an upstream may name.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The names that intentions allow the service to call.</summary>
    /// <param name="areDestinations">True to list destinations outside the catalog instead of services.</param>
    public Indexed<IReadOnlyList<string>> AllowedUpstreams(bool areDestinations)
    {
        var intentions = areDestinations ? view.AllIntentionsFrom(watch, service) : view.IntentionsFrom(watch, service);
        var decidingOf = IntentionSet.DecidingAmong(intentions, static it => it.DestinationName);

        // If neither a wildcard intention nor the default policy allows the call, only the services named in intentions
        // are candidates.
        var named = IntentionSet.AllowsAnyRequest(decidingOf(ServiceIntentions.Wildcard), allowsByDefault)
            ? null
            : intentions.Select(static it => it.DestinationName);
        var candidates = Read(areDestinations ? view.DestinationNames(watch) : view.ReachableNames(watch, named));

        // As in Consul, the virtual address of an imported service also makes the local service of that name a
        // candidate.
        var imported = areDestinations ? [] : Read(view.ImportedMeshNames(watch));
        var all = candidates.Union(imported.Select(static it => it.ServiceName.Name), NameCase.Comparer);
        return new(_index, [.. Allowed(all, decidingOf)]);
    }

    /// <summary>Returns the upstreams and downstreams that the caller may read.</summary>
    /// <param name="kind">The service kind: typical, ingress gateway or API gateway.</param>
    /// <param name="permissions">The caller's permissions.</param>
    public IndexedServiceTopology Neighbours(string kind, Authorizer permissions)
    {
        var mesh = Read(view.MeshInstances(watch)).ToLookup(static it => it.ProxiedName, NameCase.Comparer);
        var pairs = Pairs(mesh.SelectMany(static it => it));
        var targeting = RoutingEntries.ServicesLeadingTo(_entries, service);
        var toUpstream = IntentionSet.DecidingAmong(
            view.AllIntentionsFrom(watch, service),
            static it => it.DestinationName
        );
        var toDownstream = IntentionSet.DecidingAmong(view.IntentionsTo(watch, service), static it => it.SourceName);
        var upstreams = BuildSide(
            pairs.Where(it => NameCase.Same(it.From, service)).Select(static it => it.To),
            mesh[service].Any(NeedsNoUpstreams) ? Read(view.ReachableNames(watch)) : [],
            toUpstream,
            permissions
        );
        var undeclared = mesh.Where(static it => it.Any(NeedsNoUpstreams)).Select(static it => it.Key).OfType<string>();
        var downstreams = BuildSide(
            pairs.Where(it => targeting.Contains(it.To)).Select(static it => it.From),
            Read(view.ListNamesByKind(watch, ServiceKinds.Typical, undeclared)),
            toDownstream,
            permissions
        );
        foreach (var name in upstreams.Sources.Keys.Where(IsOnlyRouted).ToList())
        {
            upstreams.Sources[name] = TopologySources.RoutingConfig;
        }

        var proxies = mesh[service].Where(static it => it.Kind == ServiceKinds.ConnectProxy).ToList();
        var isFiltered = upstreams.IsFiltered || downstreams.IsFiltered;
        return new IndexedServiceTopology
        {
            Index = _index,
            FilteredByAcls = isFiltered,
            ResultsFilteredByAcls = isFiltered,
            ServiceTopology = new ServiceTopology
            {
                Upstreams = upstreams.Instances.Count > 0 ? upstreams.Instances : null,
                UpstreamDecisions = upstreams.Decisions,
                UpstreamSources = upstreams.Sources,
                Downstreams = downstreams.Instances.Count > 0 ? downstreams.Instances : null,
                DownstreamDecisions = downstreams.Decisions,
                DownstreamSources = downstreams.Sources,
                MetricsProtocol = ResolveProtocol(kind),
                TransparentProxy = proxies.Count > 0 && proxies.TrueForAll(NeedsNoUpstreams),
            },
        };
    }

    private T Read<T>(Indexed<T> found)
    {
        _index = Math.Max(_index, found.Index);
        return found.Value;
    }

    private IEnumerable<string> Allowed(IEnumerable<string> candidates, Func<string, Intention?> decidingOf) =>
        candidates.Where(name =>
            name is not ("consul" or ServiceIntentions.Wildcard)
            && !NameCase.Same(name, service)
            && IntentionSet.AllowsAnyRequest(decidingOf(name), allowsByDefault)
        );

    /// <summary>
    /// Transparent proxies and Connect-native instances need not declare upstreams. They can call any service that
    /// intentions allow.
    /// </summary>
    private static bool NeedsNoUpstreams(NodeService instance) =>
        instance.Connect.Native || instance.Proxy.Mode == CentralConfig.Transparent;

    /// <summary>
    /// The calls to local services that proxies, ingress gateways and the routes of api gateways declare.
    /// </summary>
    private List<(string From, string To)> Pairs(IEnumerable<NodeService> proxies) =>
        [
            .. from proxy in proxies
            from upstream in proxy.Proxy.Upstreams ?? []
            where upstream is { DestinationType: not "prepared_query", DestinationName: not ServiceIntentions.Wildcard }
            where
                upstream.DestinationPeer.Length == 0
                && (upstream.Datacenter.Length == 0 || upstream.Datacenter == Datacenter)
            select (proxy.Proxy.DestinationServiceName, upstream.DestinationName),
            .. from link in Read(new GatewayLinks(view, watch).All())
            where link.GatewayKind == ConfigEntryKinds.IngressGateway
            select (link.Gateway.Name, link.Service.Name),
            .. from bound in _entries
                .ListKind(ConfigEntryKinds.BoundApiGateway)
                .Select(static it => it.As<BoundApiGateway>())
            from name in bound.Services?.Keys ?? []
            select (bound.Name, name),
        ];

    private Side BuildSide(
        IEnumerable<string> declared,
        IEnumerable<string> candidates,
        Func<string, Intention?> decidingOf,
        Authorizer permissions
    )
    {
        var side = new Side();
        var neighbours = declared
            .Where(name => !NameCase.Same(name, service))
            .Select(static name => (Name: name, IsDeclared: true))
            .Concat(Allowed(candidates, decidingOf).Select(static name => (Name: name, IsDeclared: false)));
        foreach (var (name, isDeclared) in neighbours.DistinctBy(static it => it.Name, NameCase.Comparer))
        {
            if (!permissions.CanReadService(name))
            {
                side.IsFiltered = true;
                continue;
            }

            var decision = side.Decisions[name] = Summarize(decidingOf(name));
            side.Sources[name] = ClassifySource(isDeclared, decision);
            var proxies = Read(view.CheckConnectServiceNodes(watch, ServiceKey.Local(name)))
                .Where(static it => it.Service?.Kind == ServiceKinds.ConnectProxy);
            List<CheckServiceNode> instances =
            [
                .. Read(view.CheckServiceNodes(watch, ServiceKey.Local(name))),
                .. proxies,
            ];
            side.IsFiltered |= instances.RemoveAll(it => !permissions.CanRead(it)) > 0;
            side.Instances.AddRange(instances);
        }

        return side;
    }

    private string ClassifySource(bool isDeclared, IntentionSummary decision)
    {
        if (isDeclared)
        {
            return TopologySources.Registration;
        }

        if (decision.HasExact)
        {
            return TopologySources.SpecificIntention;
        }

        if (allowsByDefault)
        {
            return TopologySources.DefaultAllow;
        }

        return TopologySources.WildcardIntention;
    }

    private IntentionSummary Summarize(Intention? deciding) =>
        new()
        {
            Allowed = IntentionSet.AllowsConnection(deciding, allowsByDefault),
            HasPermissions = deciding?.Permissions?.Count > 0,
            HasExact =
                deciding
                    is { SourceName: not ServiceIntentions.Wildcard, DestinationName: not ServiceIntentions.Wildcard },
            ExternalSource = deciding?.Meta?.GetValueOrDefault("external-source") ?? "",
            DefaultAllow = allowsByDefault,
        };

    private bool IsOnlyRouted(string name) =>
        view.CheckServiceNodes(null, ServiceKey.Local(name)).Value.Count == 0
        && RoutingEntries.Kinds.Any(kind => _entries.Find(kind, name) is not null);

    private string ResolveProtocol(string kind)
    {
        var listeners =
            kind == ServiceKinds.IngressGateway
                ? _entries.Find(kind, service)?.As<IngressGateway>().Listeners?.Select(static it => it.Protocol)
                : _entries
                    .Find(ConfigEntryKinds.ApiGateway, service)
                    ?.As<ApiGateway>()
                    .Listeners?.Select(static it => it.Protocol);
        if (kind == ServiceKinds.Typical)
        {
            return Protocols.Resolve(_entries, service);
        }

        if (listeners is null)
        {
            return "";
        }

        if (listeners.All(Protocols.IsHttp))
        {
            return "http";
        }

        return Protocols.Tcp;
    }

    /// <summary>The upstreams, or the downstreams.</summary>
    private sealed class Side
    {
        public List<CheckServiceNode> Instances { get; } = [];

        public SortedDictionary<string, IntentionSummary> Decisions { get; } = new(StringComparer.Ordinal);

        public SortedDictionary<string, string> Sources { get; } = new(StringComparer.Ordinal);

        public bool IsFiltered { get; set; }
    }
}
