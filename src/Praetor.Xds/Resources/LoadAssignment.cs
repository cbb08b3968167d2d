using Envoy.Config.Endpoint.V3;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using EnvoyHealth = Envoy.Config.Core.V3.HealthStatus;

namespace Praetor.Xds.Resources;

/// <summary>A part whose value is a load assignment.</summary>
internal abstract record Assignment : Derived<XdsResource>;

/// <summary>The endpoints of a cluster. One is rendered for all proxies that call the service.</summary>
/// <param name="Cluster">The cluster's name.</param>
/// <param name="Query">Finds the instances.</param>
internal sealed record LoadAssignment(string Cluster, InstancesQuery Query) : Assignment
{
    private const int WeightMax = 128;

    // About as much as an endpoint. Otherwise the subsets of a service could repeat instances without a bound.
    private const int BytesPerOmitted = 32;

    /// <summary>Whether an instance with a warning is unhealthy.</summary>
    public bool OnlyPassing { get; init; }

    /// <summary>The gateways that stand in for the instances; null if those are called themselves.</summary>
    public InstancesQuery? Gateways { get; init; }

    /// <summary>Whether it is normal that it has no instance, as for a target of a failover.</summary>
    public bool MayBeEmpty { get; init; }

    /// <summary>The caller's place, if the instances nearest to it come first; null if all are alike.</summary>
    public Place? Near { get; init; }

    public override string Subject => $"the endpoints of {GoQuote.Quote(Cluster)}";

    public override long TextLength => Query.TextLength;

    public override bool IsCommon => Query.IsCommon && Gateways?.IsCommon != false;

    public override bool IsRemote => Query.IsRemote && Gateways is not { IsCommon: false, IsRemote: false };

    /// <summary>
    /// While the instances are not known it is an empty placeholder. Envoy would wait 15 s for it, with all its
    /// listeners.
    /// </summary>
    protected override XdsResource? Render(RenderContext context)
    {
        var instances = context.Read(Query)?.All;
        var called = Gateways is null ? instances : context.Read(Gateways)?.All;
        var isKnown = instances is not null && called is not null;
        var isAnyHealthy = instances?.Any(IsHealthy) == true;
        if (isKnown && !MayBeEmpty && (!isAnyHealthy || called is []))
        {
            context.Note(NoteOfNoEndpoint(hasInstances: instances is not [], isAnyHealthy));
        }

        var endpoints = new List<(int Distance, LbEndpoint Endpoint)>();
        foreach (var instance in isKnown ? called ?? [] : [])
        {
            if (Basics.IPOf(instance.Host) is null || instance.Port is < 0 or > ushort.MaxValue)
            {
                // Envoy would reject the endpoints of all clusters in the response.
                context.Note($"{(Gateways ?? Query).Subject}: one is left out, because it has no IP address and port");
                context.Budget.Charge(BytesPerOmitted);
                continue;
            }

            var distance = Near?.DistanceTo(instance.Place) ?? 0;

            // Between datacenters Consul ignores the health of the gateways; for peers it does not.
            var isHealthy =
                isAnyHealthy && (IsHealthy(instance) || (Gateways is not null && Query is not ImportedInstancesQuery));
            endpoints.Add((distance, EndpointOf(instance, isHealthy)));
        }

        // Envoy wants priorities without a gap.
        var priorities = endpoints
            .GroupBy(static it => it.Distance, static it => it.Endpoint)
            .OrderBy(static it => it.Key)
            .Select(static (group, at) => new LocalityLbEndpoints { Priority = (uint)at, LbEndpoints = { group } })
            .DefaultIfEmpty(new LocalityLbEndpoints());
        var assignment = new ClusterLoadAssignment { ClusterName = Cluster, Endpoints = { priorities } };
        return XdsResource.Of(ResourceType.Assignment, Cluster, assignment, context.Budget) with
        {
            IsPlaceholder = !isKnown,
        };
    }

    private string NoteOfNoEndpoint(bool hasInstances, bool isAnyHealthy)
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

    public static LbEndpoint EndpointOf(Instance instance, bool isHealthy) =>
        new()
        {
            Endpoint = new Endpoint { Address = Basics.AddressOf(instance.Host, instance.Port) },
            HealthStatus = isHealthy ? EnvoyHealth.Healthy : EnvoyHealth.Unhealthy,
            LoadBalancingWeight = (uint)Math.Clamp(instance.Weight, 1, WeightMax),
        };
}
