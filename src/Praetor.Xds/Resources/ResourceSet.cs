using Envoy.Config.Cluster.V3;
using Envoy.Config.Listener.V3;
using Envoy.Config.Route.V3;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using Praetor.Xds.Delta;
using Praetor.Xds.Graph;
using Praetor.Xds.Secrets;
using Praetor.Xds.Sidecars;

namespace Praetor.Xds.Resources;

/// <summary>
/// Holds resources by type and name, for a whole proxy or for one derived node. If two resources have the same name,
/// the first stays. The rendering that creates the set fills it, and the set never changes afterwards.
/// </summary>
internal sealed class ResourceSet(RenderBudget budget)
{
    // The cost of the instance query. It makes a chain with thousands of targets fail before any query starts.
    private const int BytesPerAssignment = 8 * 1024;

    // The size of a dictionary entry.
    private const int BytesPerName = 48;

    private static readonly Dictionary<string, XdsResource> None = [];

    private readonly Dictionary<string, XdsResource>?[] _byType = new Dictionary<string, XdsResource>?[
        ResourceTypes.All.Count
    ];
    private readonly List<Assignment> _assignments = [];
    private Dictionary<string, SecretNode>? _secrets;

    /// <summary>The reason for rejecting the proxy's stream, or null if the proxy is served.</summary>
    public string? Rejection { get; init; }

    /// <summary>
    /// The types that get an initial response even without resources. Otherwise Envoy waits 15 s for it.
    /// </summary>
    public IReadOnlyList<ResourceType> SentWhenEmpty { get; init; } = [];

    /// <summary>
    /// The names of the listeners that the proxy keeps while the configuration is partial, although they are not in
    /// this set. All other listeners are removed, because one faulty service must not keep another port open.
    /// </summary>
    public List<string> KeptListeners { get; private init; } = [];

    /// <summary>
    /// The key for the clusters, listeners and routes that are added from now on. The resources of another set keep
    /// their own keys.
    /// </summary>
    public TrafficKey? TrafficKey { private get; set; }

    /// <summary>For each upstream with a discovery chain, the cluster that gets most requests of the default route.</summary>
    public List<(string Service, string Cluster)> DefaultClusters { get; private init; } = [];

    /// <summary>The names of the upstream clusters that the proxy's extensions call.</summary>
    public IReadOnlyList<string> CalledClusters { get; set; } = [];

    /// <summary>The listener that enforces a sidecar's intentions. Null for a gateway, and if the listener is closed.</summary>
    public XdsResource? PublicListener =>
        this[ResourceType.Listener].Values.FirstOrDefault(static it => it.TrafficKey == TrafficKey.Inbound);

    /// <summary>The names of the clusters that the <see cref="PublicListener"/> may refer to.</summary>
    public IEnumerable<string> PublicClusters =>
        this[ResourceType.Cluster]
            .Values.Where(static it => it.TrafficKey?.Direction != TrafficKey.Outbound.Direction)
            .Select(static it => it.Name)
            .Concat(CalledClusters);

    /// <summary>The leaf certificate in the resources, for the proxy's status. Set only for a whole sidecar.</summary>
    public IssuedCert? Leaf { get; set; }

    /// <inheritdoc cref="ProxyStatus.Certificate"/>
    public GatewayCertificate? Certificate { get; set; }

    /// <summary>
    /// The load assignments, which are rendered separately because instances change far more often than anything else.
    /// </summary>
    public IEnumerable<Assignment> Assignments => _assignments;

    /// <summary>
    /// The services whose generated cluster names collide with another service's cluster; see <see cref="ChainNames"/>.
    /// </summary>
    public SortedSet<string>? Displaced { get; private set; }

    /// <summary>The budget charge for one pass over all resource names.</summary>
    public long IndexBytes => BytesPerName * (_assignments.Count + _byType.Sum(static it => it?.Count ?? 0L));

    private IEnumerable<SecretNode> SecretNodes => _secrets?.Values ?? Enumerable.Empty<SecretNode>();

    public IReadOnlyDictionary<string, XdsResource> this[ResourceType type] => _byType[(int)type] ?? None;

    public bool IsSentWhenEmpty(ResourceType type) => SentWhenEmpty.Contains(type);

    public void Add(Cluster cluster)
    {
        // The charge for a load assignment covers a name of up to 130 bytes.
        var hasAssignment = cluster.Type == Cluster.Types.DiscoveryType.Eds;
        budget.Charge(Math.Max(0, ReconnectRequest.ChargeFor(cluster.Name) - (hasAssignment ? BytesPerAssignment : 0)));
        Add(
            XdsResource.Create(ResourceType.Cluster, cluster.Name, cluster, budget) with
            {
                Children = hasAssignment ? [cluster.Name] : [],
                IsAggregate = cluster.ClusterType?.Name == Clusters.AggregateType,
                TrafficKey = TrafficKey,
            }
        );
    }

    /// <param name="listener">The listener to add.</param>
    /// <param name="routes">The names of the route configurations that its filters refer to.</param>
    /// <param name="inputs">See <see cref="XdsResource.Inputs"/>.</param>
    public void Add(Listener listener, IEnumerable<string> routes, PublicListenerInputs? inputs = null) =>
        Add(
            XdsResource.Create(ResourceType.Listener, listener.Name, listener, budget) with
            {
                Children = [.. routes],
                Secrets =
                [
                    .. ListenerStyle
                        .ListChains(listener)
                        .SelectMany(TlsContexts.ListSecrets)
                        .Distinct(StringComparer.Ordinal),
                ],
                Inputs = inputs,
                TrafficKey = TrafficKey,
            }
        );

    public void Add(RouteConfiguration routes)
    {
        budget.Charge(ReconnectRequest.ChargeFor(routes.Name));
        Add(XdsResource.Create(ResourceType.Route, routes.Name, routes, budget) with { TrafficKey = TrafficKey });
    }

    /// <summary>Lists a secret for <see cref="WithSecrets"/>.</summary>
    public void Add(SecretNode secret)
    {
        // Only the services of a gateway can have more secrets than clusters, so only their names need a charge of their own.
        if (List(secret) && secret is InboundRootsSecret)
        {
            budget.Charge(ReconnectRequest.ChargeFor(secret.Name));
        }
    }

    public void Add(Assignment assignment)
    {
        budget.Charge(BytesPerAssignment + assignment.TextLength);
        _assignments.Add(assignment);
    }

    /// <summary>Adds all resources of another set. Adds nothing for null, which is a node without a value.</summary>
    public void Add(ResourceSet? other)
    {
        foreach (var resource in other?._byType.SelectMany(static it => (it ?? None).Values) ?? [])
        {
            Add(resource);
        }

        foreach (var secret in other?.SecretNodes ?? [])
        {
            List(secret);
        }

        _assignments.AddRange(other?._assignments ?? []);
        DefaultClusters.AddRange(other?.DefaultClusters ?? []);
        if (other?.Displaced is { } displaced)
        {
            (Displaced ??= new(StringComparer.Ordinal)).UnionWith(displaced);
        }
    }

    /// <summary>The set with its secrets rendered. The other resources are shared, not copied.</summary>
    public ResourceSet WithSecrets(RenderContext context)
    {
        var whole = WithRendered(context, SecretNodes);
        whole._assignments.AddRange(_assignments);
        return whole;
    }

    /// <summary>The set with its load assignments rendered. The other resources are shared, not copied.</summary>
    public ResourceSet WithAssignments(RenderContext context) => WithRendered(context, _assignments);

    /// <summary>Returns a copy of a complete configuration, with other secrets and listeners.</summary>
    public ResourceSet With(
        IReadOnlyDictionary<string, XdsResource> secrets,
        IReadOnlyDictionary<string, XdsResource> listeners
    )
    {
        var copy = EmptyLike(budget);
        _byType.CopyTo(copy._byType, 0);
        copy._byType[(int)ResourceType.Secret] =
            secrets as Dictionary<string, XdsResource> ?? new(secrets, StringComparer.Ordinal);
        copy._byType[(int)ResourceType.Listener] =
            listeners as Dictionary<string, XdsResource> ?? new(listeners, StringComparer.Ordinal);
        return copy;
    }

    /// <summary>
    /// Returns a copy with the changed resources replaced or added, and with the given load assignments. The caller
    /// charges <see cref="IndexBytes"/>.
    /// </summary>
    public ResourceSet With(IEnumerable<XdsResource> changed, IEnumerable<Assignment> assignments, RenderBudget copying)
    {
        var copy = EmptyLike(copying);
        foreach (var resource in ResourceTypes.All.SelectMany(type => this[type].Values).Concat(changed))
        {
            (copy._byType[(int)resource.Type] ??= new(StringComparer.Ordinal))[resource.Name] = resource;
        }

        copy._assignments.AddRange(assignments);
        copy._secrets = _secrets;
        return copy;
    }

    public bool IsSameAs(ResourceSet other) =>
        Rejection == other.Rejection
        && (Displaced ?? Enumerable.Empty<string>()).SequenceEqual(other.Displaced ?? Enumerable.Empty<string>())
        && KeptListeners.SequenceEqual(other.KeptListeners)
        && DefaultClusters.SequenceEqual(other.DefaultClusters)
        && _assignments.SequenceEqual(other._assignments)
        && SecretNodes.SequenceEqual(other.SecretNodes)
        && ResourceTypes.All.All(type => this[type].Values.SequenceEqual(other[type].Values));

    private bool List(SecretNode secret) => (_secrets ??= new(StringComparer.Ordinal)).TryAdd(secret.Name, secret);

    private ResourceSet WithRendered(RenderContext context, IEnumerable<NodeKey<XdsResource>> nodes)
    {
        var whole = EmptyLike(context.Budget);
        _byType.CopyTo(whole._byType, 0);
        foreach (var node in nodes)
        {
            if (context.Read(node) is { } resource)
            {
                whole.Add(resource);
            }
        }

        return whole;
    }

    private ResourceSet EmptyLike(RenderBudget other) =>
        new(other)
        {
            Rejection = Rejection,
            SentWhenEmpty = SentWhenEmpty,
            KeptListeners = KeptListeners,
            CalledClusters = CalledClusters,
            DefaultClusters = DefaultClusters,
            Certificate = Certificate,
        };

    private void Add(XdsResource resource)
    {
        budget.Charge(BytesPerName);
        var named = _byType[(int)resource.Type] ??= new(StringComparer.Ordinal);
        if (
            !named.TryAdd(resource.Name, resource)
            && (named[resource.Name].TrafficKey?.Target, resource.TrafficKey?.Target)
                is ({ Length: > 0 } first, { Length: > 0 } second)
            && first.Length != second.Length
        )
        {
            // A generated name extends its service's name. The colliding name is therefore the plain name of the longer
            // service, and the shorter service is renamed.
            (Displaced ??= new(StringComparer.Ordinal)).Add(first.Length < second.Length ? first : second);
        }
    }
}

/// <summary>A derived node whose value is a set of xDS resources.</summary>
internal abstract record DerivedResources : Derived<ResourceSet>
{
    protected override bool IsSameValue(ResourceSet before, ResourceSet after) => before.IsSameAs(after);
}
