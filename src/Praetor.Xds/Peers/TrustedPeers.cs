using Praetor.Foundation.Text;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;

namespace Praetor.Xds.Peers;

/// <summary>
/// The peers whose services a listener accepts. It is compared by value, so that the listener's roots and its
/// intentions are made from the same.
/// </summary>
/// <remarks>
/// A peer chooses its trust domain, and could choose another's. One with our own domain is left out. Peers with one
/// domain, as the datacenters of a federation have, are trusted with the roots that all of them have sent; so none of
/// them can vouch for the services of another.
/// </remarks>
/// <param name="All">By the name of the peer.</param>
internal sealed record TrustedPeers(IReadOnlyList<PeerBundle> All)
{
    public static TrustedPeers None { get; } = new([]);

    /// <summary>None if the servers refuse the query.</summary>
    public static TrustedPeers Of(RenderContext context, CallerBundlesQuery query)
    {
        if (context.Read(query) is not { Count: > 0 } bundles || context.Require(new RootsQuery()) is not { } own)
        {
            return None;
        }

        var byDomain = bundles.ToLookup(static it => it.TrustDomain, NameCase.Comparer);
        var trusted = new List<PeerBundle>();
        foreach (var bundle in bundles)
        {
            string[] roots =
            [
                .. bundle.Roots.Where(root =>
                    byDomain[bundle.TrustDomain].All(it => it.Roots.Contains(root, StringComparer.Ordinal))
                ),
            ];
            var fault = FaultOf(bundle, roots, own);
            if (fault is null)
            {
                trusted.Add(bundle with { Roots = roots });
            }
            else
            {
                context.Note(
                    $"the root certificates of the peer {GoQuote.Quote(bundle.Peer)} are not trusted: {fault}"
                );
            }
        }

        return new(trusted);
    }

    private static string? FaultOf(PeerBundle bundle, string[] agreedRoots, TrustRoots own)
    {
        if (!IsUsable(bundle))
        {
            return "it has sent no root certificates, or no valid trust domain";
        }

        if (NameCase.Same(bundle.TrustDomain, own.TrustDomain))
        {
            return "it has the trust domain of this cluster";
        }

        if (agreedRoots.Length == 0)
        {
            return "another peer has the same trust domain with different root certificates";
        }

        return null;
    }

    /// <summary>The trust domain becomes a part of patterns and of the names of clusters.</summary>
    /// <remarks>
    /// Patterns have the dot unescaped, as in Consul, so the one for <c>id.consul</c> also matches the domain
    /// <c>idxconsul</c>, and <c>id</c> with the path <c>/consul</c>. It matches no other domain that has exactly one
    /// dot.
    /// </remarks>
    public static bool IsUsable(PeerBundle bundle) =>
        bundle.Roots.Count > 0 && IsHostName(bundle.TrustDomain) && HasOneDot(bundle.TrustDomain);

    public static bool HasOneDot(string domain) => domain.AsSpan().Count('.') == 1;

    public static bool IsHostName(string name) =>
        name.Length is > 0 and <= 255
        && name.All(static it => char.IsAsciiLetterOrDigit(it) || it is '.' or '-' or '_');

    public PeerBundle? Find(string peer) => All.FirstOrDefault(it => NameCase.Same(it.Peer, peer));

    public bool Equals(TrustedPeers? other) => other is not null && All.SequenceEqual(other.All);

    public override int GetHashCode() => All.Count;
}
