using System.Collections.ObjectModel;
using Praetor.Foundation.Text;

namespace Praetor.Xds.Snapshots;

/// <summary>The proxies of one service that use one token. They share the clusters of their upstreams, which contain that service's leaf.</summary>
internal readonly record struct Caller(Scope Scope, string Identity)
{
    /// <summary>Read under the lock of the graph.</summary>
    public Allowance Allowance => Scope.Allowances.GetValueOrDefault(Identity, Allowance.None);
}

/// <summary>What the last <see cref="Division"/> has decided for a caller.</summary>
/// <param name="Suspended">The services that it leaves out, each with the bytes of its copy. Its proxies are rendered when this object is replaced.</param>
/// <param name="Admitted">The services that it may have even if they are <see cref="ContendedServices"/>.</param>
internal sealed record Allowance(IReadOnlyDictionary<string, long> Suspended, IReadOnlySet<string> Admitted)
{
    public static Allowance None { get; } = new(ReadOnlyDictionary<string, long>.Empty, ReadOnlySet<string>.Empty);

    /// <summary>The caller's next allowance, from all its copies.</summary>
    public Allowance After(Division division, IEnumerable<UpstreamCopy> copies)
    {
        var isSuspended = copies.ToLookup(division.Suspended.Contains);

        // Whichever joint copy is resumed first takes all that they shared.
        // A copy that is remembered as larger than any room would never be tried again.
        var next = isSuspended[true]
            .ToDictionary(
                static it => it.Service,
                static it => Math.Min(it.IsJoint ? it.BytesAlone : it.Bytes, ProxyRoom.BytesPerOwnerMax),
                NameCase.Comparer
            );
        var isSame =
            next.Count == Suspended.Count
            && next.Keys.All(Suspended.ContainsKey)
            && !isSuspended[false].Any(static it => it.IsLeftOut);

        // A copy of unknown size was not counted. If its service is contended, the next division has an estimate.
        var admitted = isSuspended[false].Where(static it => it is not { IsLeftOut: true, Bytes: 0 });
        return new(isSame ? Suspended : next, admitted.Select(static it => it.Service).ToHashSet(NameCase.Comparer));
    }
}
