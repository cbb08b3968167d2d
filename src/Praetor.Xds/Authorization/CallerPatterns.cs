using Envoy.Config.Rbac.V3;
using Envoy.Config.Route.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Envoy.Type.Matcher.V3;
using Praetor.Mesh.Names;
using Praetor.Mesh.Spiffe;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;
using Praetor.Xds.Peers;
using Praetor.Xds.Resources;
using HeaderMode = Envoy.Extensions.Filters.Network.HttpConnectionManager.V3.HttpConnectionManager.Types.ForwardClientCertDetails;

namespace Praetor.Xds.Authorization;

/// <summary>
/// Matches the source of an intention, either by its certificate or by the header that a local mesh gateway sets.
/// </summary>
/// <param name="trustDomain">The trust domain of this cluster.</param>
/// <param name="peers">The peers whose services may connect.</param>
internal sealed class CallerPatterns(string trustDomain, TrustedPeers peers)
{
    public const string HeaderName = "x-forwarded-client-cert";

    // Matches the fields before the first URI, which is the only URI that the gateway has verified. A peer signs its
    // own leaf certificates. It can put ";URI=" and a forged identity into the subject, a DNS name, another URI or the
    // end of the first URI.
    private const string BeforeUri = """(?:(?:By|Hash)=[^;,"]*;|(?:Cert|Chain|Subject)="(?:[^"\\]|\\.)*";)+""";

    // The trust domain can have a second dot only if cluster_id contains one.
    private readonly string _ownDomain = TrustedPeers.HasOneDot(trustDomain)
        ? trustDomain
        : Matchers.Quoted(trustDomain);

    public bool HasPeers => peers.All.Count > 0;

    /// <summary>
    /// Keeps the <c>x-forwarded-client-cert</c> header if peers may connect and the listener would drop it, so that
    /// intentions can match the header. The routes remove the header afterwards.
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
    /// Returns a pattern for the source's trust domain and partition. Returns null for an untrusted peer, which cannot
    /// connect.
    /// </summary>
    /// <remarks>
    /// The dot of a trust domain is not escaped, as in Consul; <see cref="TrustedPeers.IsUsable"/> makes that safe.
    /// </remarks>
    public string? BuildOriginPattern(Intention intention)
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

    /// <summary>Matches a source that connects directly.</summary>
    public Principal ByCertificate(Intention intention) => Authenticated($"^{BuildIdPattern(intention)}$");

    /// <summary>
    /// Matches connections from this cluster's mesh gateways. The <c>x-forwarded-client-cert</c> header can be trusted
    /// only on these connections.
    /// </summary>
    public Principal MeshGateway() => Authenticated($"^{MeshNaming.MeshGatewayIdPattern(_ownDomain)}$");

    /// <summary>
    /// Returns a principal for the trust domain of each other peer. It matches a certificate with any name in that
    /// domain.
    /// </summary>
    /// <remarks>
    /// Envoy verifies a leaf certificate with the root certificates for its first URI, but matches principals against
    /// all of its URIs and DNS names. A peer signs its own certificates and can add a forged identity. An allow rule
    /// must therefore exclude these principals.
    /// </remarks>
    /// <param name="peer">Empty for this cluster.</param>
    public IEnumerable<Principal> SignedByOthersThan(string peer) =>
        peers
            .All.Select(static it => it.TrustDomain)
            .Except([peers.Find(peer)?.TrustDomain ?? ""], StringComparer.Ordinal)
            .Select(static domain => new Principal
            {
                Authenticated = new() { PrincipalName = new() { Prefix = MeshNaming.SpiffePrefix(domain) } },
            });

    /// <summary>Matches the source in the first element of the <c>x-forwarded-client-cert</c> header.</summary>
    /// <param name="intention">The intention whose source is matched.</param>
    /// <param name="restricts">
    /// Whether a match restricts access. Consul's pattern misses a certificate with DNS names, which follow the URI,
    /// and any service can get such a certificate.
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
                        $"^{BeforeUri}URI={BuildIdPattern(intention)}(?:{(restricts ? "[;,]" : ",")}.*)?$"
                    ),
                },
            },
        };

    private string BuildIdPattern(Intention intention) =>
        MeshNaming.ServiceIdPattern(BuildOriginPattern(intention) ?? "", BuildServicePattern(intention.SourceName));

    private static string BuildServicePattern(string service) =>
        service == ServiceIntentions.Wildcard
            ? MeshNaming.AnySegment
            : Matchers.Quoted(MeshNaming.SpiffeSegment(service));

    private static Principal Authenticated(string pattern) =>
        new() { Authenticated = new() { PrincipalName = new StringMatcher { SafeRegex = Matchers.Pattern(pattern) } } };
}
