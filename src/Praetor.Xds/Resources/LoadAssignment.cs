using Envoy.Config.Endpoint.V3;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using EnvoyHealth = Envoy.Config.Core.V3.HealthStatus;

namespace Praetor.Xds.Resources;

/// <summary>A derived node whose value is an Envoy <c>ClusterLoadAssignment</c>.</summary>
internal abstract record Assignment : Derived<XdsResource>;

/// <summary>Renders the endpoints of a cluster. All proxies that call the service share the result.</summary>
/// <param name="Cluster">The name of the Envoy cluster.</param>
/// <param name="Query">The query that finds the service's instances.</param>
internal sealed record LoadAssignment(string Cluster, InstancesQuery Query) : Assignment
{
    private const int WeightMax = 128;

    // The budget charge for an omitted instance, which is about the size of an endpoint. Without the charge, the
    // subsets of a service could repeat instances without a limit.
    private const int BytesPerOmitted = 32;

    /// <summary>Whether an instance whose status is <c>warning</c> counts as unhealthy.</summary>
    public bool OnlyPassing { get; init; }

    /// <summary>
    /// The gateways that the proxy calls in place of the instances. Null if it calls the instances directly.
    /// </summary>
    public InstancesQuery? Gateways { get; init; }

    /// <summary>Whether it is normal for the cluster to have no instance, as for a failover target.</summary>
    public bool MayBeEmpty { get; init; }

    /// <summary>Whether another target takes the traffic if this cluster has no healthy endpoint.</summary>
    public bool HasFailover { get; init; }

    /// <summary>
    /// The locality of the downstream proxy, if the nearest instances have priority. Null if all instances have the
    /// same priority.
    /// </summary>
    public Place? Near { get; init; }

    public override string Subject => $"the endpoints of {GoQuote.Quote(Cluster)}";

    public override long TextLength => Query.TextLength;

    public override bool IsCommon => Query.IsCommon && Gateways?.IsCommon != false;

    public override bool IsRemote => Query.IsRemote && Gateways is not { IsCommon: false, IsRemote: false };

    /// <summary>
    /// Until the instances are known, the result is an empty placeholder. Without it, Envoy would delay all its
    /// listeners for 15 seconds.
    /// </summary>
    protected override XdsResource? Render(RenderContext context)
    {
        var instances = ReadInstances(context);
        var called = Gateways is null ? instances : context.Read(Gateways)?.All;
        var isKnown = instances is not null && called is not null;
        var isAnyHealthy = instances?.Any(IsHealthy) == true;
        if (isKnown && !MayBeEmpty && (!isAnyHealthy || called is []))
        {
            context.Note(DescribeMissingEndpoints(hasInstances: instances is not [], isAnyHealthy));
        }

        var isUsable = ChooseUsable(context, called ?? []);
        var endpoints = new List<(int Distance, LbEndpoint Endpoint)>();
        foreach (var instance in isKnown ? called ?? [] : [])
        {
            if (Basics.ParseIP(instance.Host) is null || instance.Port is < 0 or > ushort.MaxValue)
            {
                // Skip the instance, or Envoy would reject the endpoints of all clusters in the response.
                context.Note($"{(Gateways ?? Query).Subject}: one is left out, because it has no IP address and port");
                context.Budget.Charge(BytesPerOmitted);
                continue;
            }

            var distance = Near?.DistanceTo(instance.Place) ?? 0;

            endpoints.Add((distance, BuildEndpoint(instance, isAnyHealthy && isUsable(instance))));
        }

        // Envoy requires consecutive priorities.
        var priorities = endpoints
            .GroupBy(static it => it.Distance, static it => it.Endpoint)
            .OrderBy(static it => it.Key)
            .Select(static (group, at) => new LocalityLbEndpoints { Priority = (uint)at, LbEndpoints = { group } })
            .DefaultIfEmpty(new LocalityLbEndpoints());
        var assignment = new ClusterLoadAssignment { ClusterName = Cluster, Endpoints = { priorities } };
        return XdsResource.Create(ResourceType.Assignment, Cluster, assignment, context.Budget) with
        {
            IsPlaceholder = !isKnown,
        };
    }

    /// <summary>
    /// Returns the instances, or null if they are not known. If a failover can take the traffic, a terminating gateway
    /// counts as critical while it has no healthy instance to forward to. An instance that ACLs hide may be healthy.
    /// </summary>
    public IReadOnlyList<Instance>? ReadInstances(RenderContext context)
    {
        var instances = context.Read(Query)?.All;
        if (
            !HasFailover
            || Query is not MeshInstancesQuery mesh
            || instances?.Any(static it => it.IsTerminatingGateway) != true
            || context.Read(mesh with { IsBehindGateway = true }) is not { IsIncomplete: false } external
            || external.All.Any(IsHealthy)
        )
        {
            return instances;
        }

        return
        [
            .. instances.Select(static it => it.IsTerminatingGateway ? it with { Health = HealthStatus.Critical } : it),
        ];
    }

    /// <summary>
    /// Consul ignores the health of the gateways between datacenters. Here they all stay in use only if none is healthy or their
    /// health is unknown, so that a wrong check or an unreachable datacenter cannot stop the calls.
    /// </summary>
    public Func<Instance, bool> ChooseUsable(RenderContext context, IReadOnlyList<Instance> called)
    {
        if (Gateways is null || Query is ImportedInstancesQuery)
        {
            return IsHealthy;
        }

        var usesAll = context.HasFailed(Gateways) || called.All(static it => it.Health == HealthStatus.Critical);
        return it => usesAll || it.Health != HealthStatus.Critical;
    }

    private string DescribeMissingEndpoints(bool hasInstances, bool isAnyHealthy)
    {
        if (hasInstances)
        {
            return isAnyHealthy ? $"{Gateways?.Subject}: there is none" : $"{Query.Subject}: none is healthy";
        }

        return Query switch
        {
            MeshInstancesQuery { IsBehindGateway: true } => $"{Query.Subject}: there is none",
            ImportedInstancesQuery =>
                $"{Query.Subject}: the peer does not export it for the mesh, or has no mesh gateway",
            _ => $"{Query.Subject}: there is none in the mesh",
        };
    }

    public bool IsHealthy(Instance instance) =>
        instance.Weight > 0
        && (OnlyPassing ? instance.Health == HealthStatus.Passing : instance.Health != HealthStatus.Critical);

    public static LbEndpoint BuildEndpoint(Instance instance, bool isHealthy) =>
        new()
        {
            Endpoint = new Endpoint { Address = Basics.CreateAddress(instance.Host, instance.Port) },
            HealthStatus = isHealthy ? EnvoyHealth.Healthy : EnvoyHealth.Unhealthy,
            LoadBalancingWeight = (uint)Math.Clamp(instance.Weight, 1, WeightMax),
        };
}
