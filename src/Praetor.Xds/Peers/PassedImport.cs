using Envoy.Config.Cluster.V3;
using Praetor.Model.Catalog;
using Praetor.Xds.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Peers;

/// <summary>
/// Renders the cluster through which a mesh gateway forwards connections for an imported service to the peer's
/// gateways. The cluster is named after the SNI of these connections.
/// </summary>
/// <param name="Gateway">The mesh gateway.</param>
/// <param name="Service">The imported service.</param>
/// <param name="Keepalive">The gateway's setting for connections that leave the datacenter; null for none.</param>
internal sealed record PassedImport(Gateway Gateway, ServiceKey Service, UpstreamConnectionOptions? Keepalive)
    : DerivedResources
{
    public override string Subject => $"the service {Service}";

    public override bool IsCommon => true;

    protected override ResourceSet? Render(RenderContext context)
    {
        var resources = new ResourceSet(context.Budget);
        if (context.Read(new ImportedService(Service)) is { Terms.ServerName: { Length: > 0 } name })
        {
            var instances = new LoadAssignment(name, new ImportedInstancesQuery(Service));
            var cluster = Gateway.Reaching(context, instances, resources);
            cluster.UpstreamConnectionOptions = Keepalive;
            resources.Add(cluster);
        }

        return resources;
    }
}
