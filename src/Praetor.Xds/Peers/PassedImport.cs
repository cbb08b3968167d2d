using Envoy.Config.Cluster.V3;
using Praetor.Xds.Gateways;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Peers;

/// <summary>
/// The cluster by which a mesh gateway passes the connections for an imported service to the peer's gateways. Its name
/// is their SNI.
/// </summary>
/// <param name="Gateway">The mesh gateway.</param>
/// <param name="Service">The imported service.</param>
/// <param name="Keepalive">The gateway's setting for connections that leave the datacenter; null for none.</param>
internal sealed record PassedImport(Gateway Gateway, PeerService Service, UpstreamConnectionOptions? Keepalive)
    : DerivedResources
{
    public override string Subject => $"the service {Service.Subject}";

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
