using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Xds.Queries;

/// <summary>
/// Finds the mesh gateways of another datacenter in the local federation states. <see cref="MeshGatewaysQuery"/>
/// queries that datacenter instead. If servers federate through gateways, such a query works only after the gateways
/// know each other.
/// </summary>
/// <param name="Datacenter">A remote datacenter.</param>
/// <param name="AreForServers">Whether to list only the gateways that carry the traffic of servers.</param>
internal sealed record FederatedGatewaysQuery(string Datacenter, bool AreForServers) : InstancesQuery(Datacenter)
{
    public override string Subject => $"the mesh gateways{Place}{(AreForServers ? " that expose servers" : "")}";

    public override bool IsCommon => true;

    public override bool MayBeSlow => false;

    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            FederationMethods.ListMeshGateways,
            new DCSpecificRequest { Datacenter = context.Datacenter, AllowStale = true },
            reply =>
                Instances.Create(
                    "",
                    Datacenter,
                    context,
                    reply
                        .DatacenterNodes?.GetValueOrDefault(Datacenter)
                        ?.Where(it => !AreForServers || MetadataRules.ExposesServers(it.Service))
                ),
            cancellationToken
        );
}

/// <summary>The sorted names of the datacenters whose federation state has a mesh gateway.</summary>
internal sealed record FederatedDatacentersQuery : ListQuery<string>
{
    public override string Subject => "the federation states";

    public override bool IsCommon => true;

    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            FederationMethods.ListMeshGateways,
            new DCSpecificRequest { Datacenter = context.Datacenter, AllowStale = true },
            static reply => (reply.DatacenterNodes?.Keys ?? []).Order(StringComparer.Ordinal).ToArray(),
            cancellationToken
        );
}

/// <summary>Watches the servers of this datacenter with their RPC addresses, sorted by node name.</summary>
internal sealed record ServerNodesQuery : ListQuery<(string Node, Instance Port)>
{
    private const string Service = "consul";

    public override string Subject => "the servers";

    public override bool IsCommon => true;

    public override ValueTask<RpcResult<QueryResult>> FetchAsync(
        QueryContext context,
        CancellationToken cancellationToken
    ) =>
        context.CallAsync(
            HealthMethods.ServiceNodes,
            new ServiceSpecificRequest
            {
                Datacenter = context.Datacenter,
                ServiceName = Service,
                AllowStale = true,
            },
            static reply =>
                (reply.Nodes ?? [])
                    .Select(static it =>
                        (Node: it.Node?.Name ?? "", Port: Instance.Create(it, Service, isRemote: false))
                    )
                    .DistinctBy(static it => it.Node, StringComparer.Ordinal)
                    .OrderBy(static it => it.Node, StringComparer.Ordinal)
                    .ToArray(),
            cancellationToken
        );
}
