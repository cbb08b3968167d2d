using Praetor.Foundation.Text;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;

namespace Praetor.Xds.Peers;

/// <summary>
/// The cluster peers whose services a listener accepts. The record is compared by value, so that the listener's root
/// certificates and its intentions are rendered from the same list.
/// </summary>
/// <remarks>
/// A peer chooses its own trust domain, so it could claim the domain of another cluster. A peer that claims our domain
/// is left out. Several peers can have the same domain, as the datacenters of a federation do. Such peers are trusted
/// only with the root certificates that all of them have sent, so that no peer can sign certificates for the services
/// of another peer.
/// </remarks>
/// <param name="All">The trust bundles, sorted by the name of the peer.</param>
internal sealed record TrustedPeers(IReadOnlyList<PeerBundle> All)
{
    public static TrustedPeers None { get; } = new([]);

    /// <summary>Returns no peers if the servers reject the query.</summary>
    public static TrustedPeers Read(RenderContext context, CallerBundlesQuery query)
    {
        if (context.Read(query) is not { Count: > 0 } sent || context.Require(new RootsQuery()) is not { } own)
        {
            return None;
        }

        var bundles = sent.Select(it => ParsedBundle.Read(context, it)).ToList();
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
            var fault = Validate(bundle, roots, own);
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

    private static string? Validate(PeerBundle bundle, string[] agreedRoots, TrustRoots own)
    {
        if (!IsUsable(bundle))
        {
            return "it has sent no root certificates, a malformed one, or no valid trust domain";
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

    /// <summary>
    /// Validates a bundle, whose trust domain is inserted into regular expressions and cluster names.
    /// </summary>
    /// <remarks>
    /// As in Consul, the regular expressions do not escape the dot. The expression for <c>id.consul</c> therefore also
    /// matches the domain <c>idxconsul</c>, and the domain <c>id</c> with the path <c>/consul</c>. It matches no other
    /// domain that has exactly one dot.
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
