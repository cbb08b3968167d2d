using System.Globalization;
using Envoy.Config.Cluster.V3;
using Envoy.Config.Core.V3;
using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Names;
using Praetor.Model.Chains;
using Praetor.Xds.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Peers;
using Praetor.Xds.Queries;
using Praetor.Xds.Secrets;

namespace Praetor.Xds.Resources;

/// <summary>The clusters of one upstream, with their load assignments.</summary>
/// <param name="Upstream">The upstream and its settings.</param>
/// <param name="Caller">The service whose leaf certificate the proxy presents.</param>
/// <param name="FetchTimeout">See <see cref="ListenerStyle"/>.</param>
internal sealed record UpstreamClusters(UpstreamTarget Upstream, string Caller, GoDuration FetchTimeout)
    : DerivedResources
{
    /// <summary>The name prefix of a failover's member clusters.</summary>
    public const string MemberPrefix = "failover-target~";

    /// <summary>
    /// Whether the proxy is a gateway. As in Consul, a gateway's aggregate clusters have outlier detection.
    /// </summary>
    public bool IsOfGateway { get; init; }

    /// <summary>
    /// Whether the proxy is a mesh gateway that serves the chain to peers. It forwards TCP without terminating TLS, and
    /// reaches only its own datacenter.
    /// </summary>
    public bool IsExported { get; init; }

    public required CertificateForm CertificateForm { get; init; }

    /// <summary>The locality of the downstream proxy.</summary>
    public Place Place { get; init; } = Place.Unknown;

    public override string Subject => Upstream.Subject;

    public override long TextLength => Upstream.TextLength;

    /// <summary>Finds the instances of a target of a chain.</summary>
    public static MeshInstancesQuery BuildInstancesQuery(ChainTarget target, AgentSettings agentSettings) =>
        new(target.Service, InstancesQuery.NormalizeDatacenter(target.Datacenter, agentSettings), target.Subset.Filter);

    protected override ResourceSet? Render(RenderContext context)
    {
        var chain = ChainNames.Read(context, Upstream, IsExported);
        var found = Upstream.Query is { } prepared ? context.Read(prepared) : null;
        var import = Upstream.Import is { } service ? context.Read(new ImportedService(service)) : null;
        var needsTls = !IsExported || Protocols.IsHttp(chain?.Protocol ?? "");
        var identity =
            !needsTls ? null
            : IsExported ? MeshIdentity.FindForMeshGateway(context, CertificateForm)
            : MeshIdentity.Find(context, Caller, CertificateForm);
        if ((needsTls && identity is null) || (chain, found, import) is (null, null, null))
        {
            return null;
        }

        var resources = new ResourceSet(context.Budget) { TrafficKey = Upstream.TrafficKey };
        if (Upstream.Query is { } instances && found is not null && identity is not null)
        {
            AddQuery(context, resources, instances, identity, found);
        }

        if (import is not null && identity is not null)
        {
            AddImport(context, resources, import, identity);
        }

        foreach (var (_, node) in chain?.Nodes?.OrderBy(static it => it.Key, StringComparer.Ordinal).ToList() ?? [])
        {
            if (chain is not null && node.Resolver is { } resolver)
            {
                AddResolver(context, resources, chain, (node, resolver), identity);
            }
        }

        // The cluster of an escape hatch has another name, and is the only cluster of its upstream.
        if (
            chain is not null
            && ChainRoutes.FindDefaultCluster(chain) is var main
            && resources[ResourceType.Cluster].ContainsKey(main)
        )
        {
            resources.DefaultClusters.Add((Upstream.Service, main));
        }

        return resources;
    }

    private void AddImport(RenderContext context, ResourceSet resources, Import import, MeshIdentity identity)
    {
        resources.TrafficKey = Upstream.TrafficKey with { Target = import.Service.Name };
        var cluster = UsersCluster(context, applies: true);
        if (cluster is null)
        {
            cluster = Clusters
                .ForService(import.Cluster, Upstream.ConnectTimeout, FetchTimeout)
                .Limited(context, Upstream.Limits, Upstream.HealthCheck)
                .Speaking(Upstream.ProtocolOr(import.Terms.Protocol));
            cluster.AltStatName = "";

            // As in Consul. The endpoints are only a few gateways, so Envoy's default of 10% would eject none.
            cluster.OutlierDetection.MaxEjectionPercent = Upstream.HealthCheck?.MaxEjectionPercent ?? 100;
        }

        if (
            cluster.Type == Cluster.Types.DiscoveryType.Eds
            && import.Connect(context, cluster, Upstream.GatewayMode) is { } assignment
        )
        {
            AddEndpoints(context, resources, cluster, assignment);
        }

        resources.Add(cluster.Secured(import.BuildTls(resources, identity)));
    }

    private void AddQuery(
        RenderContext context,
        ResourceSet resources,
        PreparedInstancesQuery query,
        MeshIdentity identity,
        Instances found
    )
    {
        var datacenter = query.Datacenter.Length > 0 ? query.Datacenter : context.AgentSettings.Datacenter;
        var name = MeshNaming.QuerySni(query.Name, datacenter, identity.Roots.TrustDomain);
        var cluster =
            UsersCluster(context, applies: true)
            ?? Clusters
                .Discovered(name, Upstream.ConnectTimeout, FetchTimeout)
                .Limited(context, Upstream.Limits, Upstream.HealthCheck)
                .Speaking(Upstream.Protocol);
        resources.Add(
            cluster.Secured(identity.Outgoing(resources, name, identity.GetId(found.Service, found.Datacenter)))
        );
        resources.Add(new LoadAssignment(cluster.Name, query));
    }

    /// <summary>
    /// With a failover, the resolver becomes an aggregate cluster, and each target gets a member cluster with the
    /// resolver's settings.
    /// </summary>
    private void AddResolver(
        RenderContext context,
        ResourceSet resources,
        DiscoveryChain chain,
        (ChainNode Node, ChainResolver Resolver) step,
        MeshIdentity? identity
    )
    {
        var name = chain.GetCluster(step.Node);
        IReadOnlyList<string> ids =
        [
            step.Resolver.Target,
            .. FailoverOrder.Sort(context, chain, step.Resolver.Failover, Place),
        ];
        var members = new List<string>();
        resources.TrafficKey = Upstream.TrafficKey with { Target = chain.GetTarget(step.Resolver.Target).Service };
        foreach (var (index, target) in ids.Select(chain.GetTarget).Index())
        {
            var member =
                ids.Count > 1 ? string.Create(CultureInfo.InvariantCulture, $"{MemberPrefix}{index}~{name}") : name;
            var cluster =
                UsersCluster(context, applies: chain.Default)
                ?? Clusters
                    .ForService(member, step.Resolver.ConnectTimeout, FetchTimeout)
                    .Limited(context, Upstream.Limits, Upstream.HealthCheck)
                    .Balanced(context, step.Node.LoadBalancer)
                    .Speaking(Upstream.ProtocolOr(chain.Protocol));
            if (TryAddTarget(context, resources, cluster, (target, index > 0, index < ids.Count - 1), identity))
            {
                members.Add(member);
            }
            else if (index == 0)
            {
                resources.Add(Clusters.Empty(member));
                members.Add(member);
            }
        }

        if (ids.Count > 1)
        {
            var aggregate = Clusters.Aggregate(name, step.Resolver.ConnectTimeout, members);
            aggregate.OutlierDetection = IsOfGateway ? new OutlierDetection() : null;
            resources.Add(aggregate);
        }
    }

    /// <summary>
    /// Adds a cluster with a target's TLS settings and endpoints. Returns false if the proxy cannot reach the target,
    /// and a note gives the reason.
    /// </summary>
    private bool TryAddTarget(
        RenderContext context,
        ResourceSet resources,
        Cluster cluster,
        (ChainTarget Target, bool IsFailover, bool HasFailover) member,
        MeshIdentity? identity
    )
    {
        var target = member.Target;
        LoadAssignment? assignment;
        if (IsExported && target.Datacenter != context.AgentSettings.Datacenter)
        {
            context.Note($"{Subject}: peers cannot reach {GoQuote.Quote(target.ID)}, which is not in this datacenter");
            return false;
        }

        if (target.Peer.Length == 0)
        {
            cluster.TransportSocket = identity is null ? null : BuildTls(resources, target, identity);
            assignment = BuildAssignment(cluster.Name, target, context.AgentSettings) with
            {
                Near = FindPreferredPlace(context, target),
                HasFailover = member.HasFailover,
            };
        }
        else if (
            identity is not null
            && context.Read(new ImportedService(new(target.Service, target.Peer))) is { } import
        )
        {
            cluster.TransportSocket = import.BuildTls(resources, identity);
            assignment = import.Connect(context, cluster, target.MeshGateway.Mode);
        }
        else
        {
            return false;
        }

        if (assignment is not null)
        {
            AddEndpoints(context, resources, cluster, assignment with { MayBeEmpty = member.IsFailover });
        }

        resources.Add(cluster);
        return true;
    }

    /// <summary>
    /// Adds the load assignment of a cluster. If the mesh gateways on the way have only host names, it turns the cluster
    /// into a DNS cluster instead.
    /// </summary>
    private static void AddEndpoints(
        RenderContext context,
        ResourceSet resources,
        Cluster cluster,
        LoadAssignment assignment
    )
    {
        if (
            assignment.Gateways is not null
            && cluster.Type == Cluster.Types.DiscoveryType.Eds
            && context.Read(new NamedMeshGateway(assignment)) is { } named
        )
        {
            cluster.Resolving(named, isStrict: false);
            return;
        }

        resources.Add(assignment);
    }

    /// <summary>
    /// Returns null unless the target prioritizes by locality, so that proxies in all localities can share the load
    /// assignment.
    /// </summary>
    private Place? FindPreferredPlace(RenderContext context, ChainTarget target)
    {
        var isWanted = target.PrioritizeByLocality?.Mode == "failover";
        if (isWanted && Place == Place.Unknown)
        {
            context.Note("PrioritizeByLocality has no effect: the proxy has no locality");
        }

        return isWanted && Place != Place.Unknown ? Place : null;
    }

    private Cluster? UsersCluster(RenderContext context, bool applies)
    {
        if (Upstream.ClusterJson.Length > 0 && !applies)
        {
            context.Note(
                $"{Subject}: envoy_cluster_json is ignored, because the service has a router, splitter or resolver"
            );
        }

        return Upstream.ClusterJson.Length > 0 && applies
            ? context.Attempt(
                $"{Subject}: envoy_cluster_json is ignored",
                () => EnvoyJson.Parse<Cluster>(Upstream.ClusterJson)
            )
            : null;
    }

    private static TransportSocket BuildTls(ResourceSet resources, ChainTarget target, MeshIdentity identity) =>
        identity.Outgoing(
            resources,
            target.Sni,
            identity.GetId(target.Service, target.Datacenter) with
            {
                Namespace = target.Namespace,
                Partition = target.Partition,
            }
        );

    private static LoadAssignment BuildAssignment(string cluster, ChainTarget target, AgentSettings agentSettings) =>
        new(cluster, BuildInstancesQuery(target, agentSettings))
        {
            OnlyPassing = target.Subset.OnlyPassing,
            Gateways =
                target.Datacenter == agentSettings.Datacenter
                    ? null
                    : target.MeshGateway.Mode switch
                    {
                        "local" => new MeshGatewaysQuery(""),
                        "remote" => new MeshGatewaysQuery(target.Datacenter),
                        _ => null,
                    },
        };
}
