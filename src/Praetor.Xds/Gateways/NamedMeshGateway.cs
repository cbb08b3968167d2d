using Envoy.Config.Endpoint.V3;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>
/// Finds the mesh gateway that a cluster must reach by its host name, which EDS does not support. The node has no value
/// if a usable gateway has an IP address. Most catalog changes leave the value equal, so no cluster is rendered again.
/// </summary>
/// <param name="Assignment">The endpoints that the cluster would have with EDS.</param>
internal sealed record NamedMeshGateway(LoadAssignment Assignment) : Derived<LbEndpoint>
{
    public override string Subject => Assignment.Subject;

    public override long TextLength => Assignment.TextLength;

    public override bool IsCommon => Assignment.IsCommon;

    protected override LbEndpoint? Render(RenderContext context)
    {
        if (Assignment.Gateways is null || context.Read(Assignment.Gateways)?.All is not { } gateways)
        {
            return null;
        }

        var usable = gateways.Where(Assignment.ChooseUsable(context, gateways)).ToList();
        if (
            usable.Exists(static it => Basics.ParseIP(it.Host) is not null)
            || usable.Find(InstanceSurvey.HasHostName) is not { } named
        )
        {
            return null;
        }

        // As with EDS, the gateway has the health of the service behind it, so that a failover works.
        var isAnyHealthy = Assignment.ReadInstances(context)?.Any(Assignment.IsHealthy) == true;
        return LoadAssignment.BuildEndpoint(named, isAnyHealthy);
    }
}
