using Envoy.Config.Endpoint.V3;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>The facts about the instances that a gateway needs to create their cluster.</summary>
/// <param name="HasAny">Whether there is an instance, healthy or not.</param>
/// <param name="Named">
/// The first instance with a host name, preferring healthy instances. Null if there is none.
/// </param>
internal sealed record Survey(bool HasAny, LbEndpoint? Named);

/// <summary>
/// Summarizes the instances of a cluster. Most instance changes leave the summary equal, so the cluster is not rendered
/// again.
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
            .Where(static it => Basics.ParseIP(it.Host) is null)
            .OrderByDescending(Assignment.IsHealthy)
            .FirstOrDefault();
        return new Survey(
            all.Count > 0,
            named is null ? null : LoadAssignment.BuildEndpoint(named, Assignment.IsHealthy(named))
        );
    }
}
