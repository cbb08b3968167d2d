using Praetor.Foundation.Text;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;

namespace Praetor.Model.Versions;

/// <summary>The features that <see cref="FeatureSearch"/> has found in one record. There is at least one.</summary>
public sealed class UsedFeatures(IReadOnlyList<ClusterFeature> features)
{
    /// <summary>The lowest level that has all of the features.</summary>
    public FeatureLevel Level { get; } = features.Max(static it => it.Level);

    /// <summary>Lists the features that a level lacks, separated by commas.</summary>
    public string MissingIn(FeatureLevel level) =>
        string.Join(", ", features.Where(it => it.Level > level).Select(static it => it.Name).Distinct());

    /// <summary>Returns the error for a write that exceeds any of the limits, or null.</summary>
    public RpcError? RejectionBy(IEnumerable<VersionLimit> limits)
    {
        List<VersionLimit> exceeded = [.. limits.Where(it => it.Level < Level)];
        return exceeded.Count == 0
            ? null
            : RpcError.Invalid(
                $"The write uses {MissingIn(exceeded.Min(static it => it.Level))}, which {VersionLimit.ExplainNeed(Level, exceeded)}"
            );
    }
}

/// <summary>A reason why the cluster cannot have a level above <paramref name="Level"/>.</summary>
/// <param name="Level">The highest level that this limit allows.</param>
/// <param name="Cause">A clause for errors, such as "the server "s1" in dc1 runs Consul 1.21.5".</param>
/// <param name="Remedy">A sentence that says how to remove the limit.</param>
public sealed record VersionLimit(FeatureLevel Level, string Cause, string Remedy)
{
    public static VersionLimit From(ServerMember server) =>
        new(
            server.Level,
            $"the server {GoQuote.Quote(server.Name)} in {server.Address.Datacenter} "
                + (server.IsPraetor ? $"supports only {server.Level}" : $"runs Consul {server.Version}".TrimEnd()),
            "Upgrade or migrate each of these servers. If a server no longer exists, run `praetor force-leave`"
        );

    /// <summary>Returns a clause that begins with "needs", and says why the cluster lacks a level.</summary>
    public static string ExplainNeed(FeatureLevel needed, IReadOnlyList<VersionLimit> exceeded) =>
        needed.Version == ClusterVersions.Consul
            ? $"needs cluster version 1 or Consul {needed.ConsulRelease}, but {Explain(exceeded)}"
            : $"needs cluster {needed}, but {Explain(exceeded)}";

    /// <summary>Returns all causes, followed by their remedies.</summary>
    private static string Explain(IReadOnlyList<VersionLimit> limits) =>
        string.Join(", and ", limits.Select(static it => it.Cause).Distinct())
        + string.Concat(limits.Select(static it => $". {it.Remedy}").Distinct());
}
