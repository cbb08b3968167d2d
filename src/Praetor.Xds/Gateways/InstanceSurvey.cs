using Envoy.Config.Endpoint.V3;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>The facts about the instances that a gateway needs to create their cluster.</summary>
/// <param name="HasAny">Whether there is an instance, healthy or not.</param>
/// <param name="AllNamed">
/// The healthy instances with a host name. If none is healthy, the list has the first unhealthy one. It never has both
/// kinds, because Envoy's panic mode would then use the unhealthy instances.
/// </param>
internal sealed record Survey(bool HasAny, IReadOnlyList<LbEndpoint> AllNamed)
{
    /// <summary>The instance for a cluster that takes only one host name. Null if there is none.</summary>
    public LbEndpoint? Named => AllNamed is [var first, ..] ? first : null;

    public bool Equals(Survey? other) => HasAny == other?.HasAny && AllNamed.SequenceEqual(other.AllNamed);

    public override int GetHashCode() => HashCode.Combine(HasAny, AllNamed.Count);
}

/// <summary>
/// Summarizes the instances of a cluster. Most instance changes leave the summary equal, so the cluster is not rendered
/// again.
/// </summary>
internal sealed record InstanceSurvey(LoadAssignment Assignment) : Derived<Survey>
{
    public override string Subject => Assignment.Subject;

    public override bool IsCommon => Assignment.IsCommon;

    public static bool HasHostName(Instance instance) =>
        instance is { Host.Length: > 0, Port: >= 0 and <= ushort.MaxValue } && Basics.ParseIP(instance.Host) is null;

    protected override Survey? Render(RenderContext context)
    {
        if (context.Read(Assignment.Query)?.All is not { } all)
        {
            return null;
        }

        var named = all.Where(HasHostName).ToList();
        var chosen = named.Exists(Assignment.IsHealthy) ? named.Where(Assignment.IsHealthy) : named.Take(1);
        return new Survey(
            all.Count > 0,
            [
                .. chosen
                    .DistinctBy(static it => (it.Host, it.Port))
                    .Select(it => LoadAssignment.BuildEndpoint(it, Assignment.IsHealthy(it))),
            ]
        );
    }
}
