using Envoy.Config.Rbac.V3;
using Envoy.Config.Route.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Envoy.Type.Matcher.V3;
using Praetor.Mesh.Spiffe;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.Xds.Peers;
using Praetor.Xds.Resources;
using HeaderMode = Envoy.Extensions.Filters.Network.HttpConnectionManager.V3.HttpConnectionManager.Types.ForwardClientCertDetails;

namespace Praetor.Xds.Authorization;

/// <summary>
/// Recognizes the source of an intention: by its certificate, or by the header in which one of our mesh gateways names
/// it.
/// </summary>
/// <param name="trustDomain">Our own.</param>
/// <param name="peers">Those whose services may call.</param>
internal sealed class CallerPatterns(string trustDomain, TrustedPeers peers)
{
    public const string HeaderName = "x-forwarded-client-cert";

    // The fields before the first URI, which alone the gateway has verified. A peer signs its own leaves, and can write
    // ";URI=" and the identity of another into their subject, their DNS names, a further URI or the end of the first.
    private const string BeforeUri = """(?:(?:By|Hash)=[^;,"]*;|(?:Cert|Chain|Subject)="(?:[^"\\]|\\.)*";)+""";

    // Only cluster_id can give it a second dot.
    private readonly string _ownDomain = TrustedPeers.HasOneDot(trustDomain)
        ? trustDomain
        : Matchers.Quoted(trustDomain);

    public bool HasPeers => peers.All.Count > 0;

    /// <summary>
    /// Lets the header reach the intentions of a listener that would drop it, if peers may call. The routes drop it
    /// instead.
    /// </summary>
    public static void KeepHeader(HttpConnectionManager manager, RouteConfiguration? routes, TrustedPeers callers)
    {
        if (callers.All.Count > 0 && manager.ForwardClientCertDetails == HeaderMode.Sanitize)
        {
            manager.ForwardClientCertDetails = HeaderMode.ForwardOnly;
            foreach (var host in routes?.VirtualHosts ?? [])
            {
                host.RequestHeadersToRemove.Add(HeaderName);
            }
        }
    }

    /// <summary>
    /// The trust domain and partition of a source, as a pattern; null if it is of a peer that is not trusted here, and
    /// so cannot call.
    /// </summary>
    /// <remarks>
    /// The dot of a trust domain is not escaped, as in Consul; <see cref="TrustedPeers.IsUsable"/> makes that safe.
    /// </remarks>
    public string? OriginOf(Intention intention)
    {
        if (intention.SourcePeer.Length == 0)
        {
            return _ownDomain;
        }

        if (peers.Find(intention.SourcePeer) is not { } peer)
        {
            return null;
        }

        if (peer.Partition is "" or SpiffeId.Default)
        {
            return peer.TrustDomain;
        }

        return $"{peer.TrustDomain}/ap/{Matchers.Quoted(peer.Partition)}";
    }

    /// <summary>The source has opened the connection itself.</summary>
    public Principal ByCertificate(Intention intention) => Authenticated($"^{IdOf(intention)}$");

    /// <summary>One of our mesh gateways has opened the connection. Only then is the header to be believed.</summary>
    public Principal MeshGateway() => Authenticated($"^spiffe://{_ownDomain}/gateway/mesh/dc/[^/]+$");

    /// <summary>
    /// For each peer whose trust domain is not that of this peer: the certificate has a name in its domain.
    /// </summary>
    /// <remarks>
    /// Envoy verifies a leaf with the roots of its first URI, but matches a principal with any of its URIs and DNS
    /// names. A peer signs its own leaves, and can add another's identity there. So a rule that allows must exclude
    /// these.
    /// </remarks>
    /// <param name="peer">Empty for this cluster.</param>
    public IEnumerable<Principal> SignedByOthersThan(string peer) =>
        peers
            .All.Select(static it => it.TrustDomain)
            .Except([peers.Find(peer)?.TrustDomain ?? ""], StringComparer.Ordinal)
            .Select(static domain => new Principal
            {
                Authenticated = new() { PrincipalName = new() { Prefix = $"spiffe://{domain}/" } },
            });

    /// <summary>The first element of the header names the source.</summary>
    /// <param name="intention">Has the source.</param>
    /// <param name="restricts">
    /// Whether a match takes rights away. Consul's pattern fails for a leaf with DNS names, which follow the URI, and
    /// any service can get such a leaf.
    /// </param>
    public Principal ByHeader(Intention intention, bool restricts) =>
        new()
        {
            Header = new HeaderMatcher
            {
                Name = HeaderName,
                StringMatch = new StringMatcher
                {
                    SafeRegex = Matchers.Pattern(
                        $"^{BeforeUri}URI={IdOf(intention)}(?:{(restricts ? "[;,]" : ",")}.*)?$"
                    ),
                },
            },
        };

    private string IdOf(Intention intention) =>
        $"spiffe://{OriginOf(intention)}/ns/default/dc/[^/]+/svc/{PatternOf(intention.SourceName)}";

    /// <summary>The name as certificates have it, where a slash or a blank is escaped.</summary>
    private static string PatternOf(string service) =>
        service == ServiceIntentions.Wildcard
            ? "[^/]+"
            : Matchers.Quoted(new ServiceSpiffeId("", "", service).ToString().Split('/')[^1]);

    private static Principal Authenticated(string pattern) =>
        new() { Authenticated = new() { PrincipalName = new StringMatcher { SafeRegex = Matchers.Pattern(pattern) } } };
}
