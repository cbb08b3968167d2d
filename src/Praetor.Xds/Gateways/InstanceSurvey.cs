using Envoy.Config.Endpoint.V3;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>What a gateway's cluster takes from the instances behind it.</summary>
/// <param name="HasAny">Whether there is an instance, healthy or not.</param>
/// <param name="Named">
/// The first healthy one that has a host name, else the first that has one; null if none has.
/// </param>
internal sealed record Survey(bool HasAny, LbEndpoint? Named);

/// <summary>
/// Looks through the instances of a cluster. Most of their changes leave the result equal, so that no cluster is
/// rendered.
/// </summary>
internal sealed record InstanceSurvey(LoadAssignment Assignment) : Derived<Survey>
{
    public override string Subject => Assignment.Subject;

    public override bool IsCommon => Assignment.IsCommon;

    protected override Survey? Render(RenderContext context)
    {
        if (context.Read(Assignment.Query)?.All is not { } all)
        {
            return null;
        }

        var named = all.Where(static it => it is { Host.Length: > 0, Port: >= 0 and <= ushort.MaxValue })
            .Where(static it => Basics.IPOf(it.Host) is null)
            .OrderByDescending(Assignment.IsHealthy)
            .FirstOrDefault();
        return new Survey(
            all.Count > 0,
            named is null ? null : LoadAssignment.EndpointOf(named, Assignment.IsHealthy(named))
        );
    }
}
