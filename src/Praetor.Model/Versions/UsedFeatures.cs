using Praetor.Foundation.Text;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using static System.FormattableString;

namespace Praetor.Model.Versions;

/// <summary>The features that <see cref="FeatureSearch"/> has found in one record. There is at least one.</summary>
public sealed class UsedFeatures(IReadOnlyList<ClusterFeature> features)
{
    /// <summary>The lowest cluster version that has all of the features.</summary>
    public int Version { get; } = features.Max(static it => it.Version);

    /// <summary>Lists the features that a cluster version lacks, separated by commas.</summary>
    public string MissingIn(int version) =>
        string.Join(", ", features.Where(it => it.Version > version).Select(static it => it.Name).Distinct());

    /// <summary>Returns the error for a write that exceeds any of the limits, or null.</summary>
    public RpcError? RejectionBy(IEnumerable<VersionLimit> limits)
    {
        List<VersionLimit> exceeded = [.. limits.Where(it => it.Version < Version)];
        return exceeded.Count == 0
            ? null
            : RpcError.Invalid(
                Invariant(
                    $"The write uses {MissingIn(exceeded.Min(static it => it.Version))}, which needs cluster version {Version}, but {VersionLimit.Explain(exceeded)}"
                )
            );
    }
}

/// <summary>A reason why the cluster cannot have a version above <paramref name="Version"/>.</summary>
/// <param name="Version">The highest version that this limit allows.</param>
/// <param name="Cause">A clause for errors, such as "the server "s1" runs Consul".</param>
/// <param name="Remedy">A sentence that says how to remove the limit.</param>
public sealed record VersionLimit(int Version, string Cause, string Remedy)
{
    public static VersionLimit From(ServerMember server) =>
        new(
            server.ClusterVersion,
            $"the server {GoQuote.Quote(server.Name)} in {server.Address.Datacenter} "
                + (server.IsPraetor ? Invariant($"supports only version {server.ClusterVersion}") : "runs Consul"),
            "Upgrade each of these servers, or stop it and run `praetor force-leave`"
        );

    /// <summary>Returns all causes, followed by their remedies.</summary>
    public static string Explain(IReadOnlyList<VersionLimit> limits) =>
        string.Join(", and ", limits.Select(static it => it.Cause).Distinct())
        + string.Concat(limits.Select(static it => $". {it.Remedy}").Distinct());
}
