using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Envoy.Config.Core.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;
using Praetor.Mesh.Names;
using Praetor.Mesh.Spiffe;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Tls;

/// <summary>How a filter chain accepts TLS. Immutable.</summary>
internal sealed class DownstreamTls
{
    private readonly CertificateTrust? _trust;
    private readonly Func<X509Certificate2, CertificateTrust?>? _trustFor;
    private readonly Func<string, CertificateSecret?> _findSecret;
    private readonly string[] _origins;
    private readonly SslProtocols _versions;
    private readonly CipherSuitesPolicy? _suites;
    private readonly List<SslApplicationProtocol>? _protocols;

    /// <exception cref="RejectedResourceException">The configuration cannot be used.</exception>
    public DownstreamTls(TransportSocket socket, TlsMaterials materials, OwnIdentity? previous)
    {
        if (
            ResourceReader.Unpack(socket.TypedConfig)
            is not DownstreamTlsContext { CommonTlsContext: { } common } context
        )
        {
            throw new RejectedResourceException("the transport socket of a listener is not a DownstreamTlsContext");
        }

        if (common.ValidationContext is { MatchSubjectAltNames.Count: > 0 } or { MatchTypedSubjectAltNames.Count: > 0 })
        {
            throw RejectedResourceException.Unsupported("matching the subject alternative names of clients");
        }

        SecretNames = [.. common.TlsCertificateSdsSecretConfigs.Select(static it => it.Name)];
        _findSecret = materials.FindSecret;
        if (SecretNames.Count == 0 || common.TlsCertificates.Count > 0 || context.RequireClientCertificate == true)
        {
            Identity =
                materials.ChooseIdentity(common, previous)
                ?? throw new RejectedResourceException("a TLS listener has no certificate");
        }

        var domains = materials.ReadDomains(common);
        _trust =
            context.RequireClientCertificate != true
                ? null
                : materials.ReadTrust(common)
                    ?? domains?.Values.FirstOrDefault()
                    ?? throw new RejectedResourceException("an mTLS listener has no root certificates");
        _trustFor = domains is null ? null : shown => FindDomainTrust(domains, shown);
        (OwnService, OwnDomain) = DownstreamIdentity.ParseNames(OwnUri);
        _origins =
        [
            .. (domains?.Keys.ToList() ?? (SpiffeUri.TryParse(OwnUri, out var id, out _) ? [id.Host] : [])).Select(
                MeshNaming.SpiffePrefix
            ),
        ];
        (_versions, _suites) = (
            TlsMaterials.ChooseVersions(common.TlsParams),
            TlsMaterials.ChooseSuites(common.TlsParams)
        );

        // Skip ALPN, which HTTP/1.1 does not need. Otherwise a client that offers only h2, such as Consul's own proxy,
        // would be rejected. Envoy continues without ALPN in that case.
        _protocols = common.AlpnProtocols is ["http/1.1"] ? null : TlsMaterials.ChooseProtocols(common);
    }

    /// <summary>Null if the certificates are secrets.</summary>
    public OwnIdentity? Identity { get; }

    /// <summary>The names of the certificates that arrive as separate xDS resources.</summary>
    public IReadOnlyList<string> SecretNames { get; }

    /// <summary>The SPIFFE ID that clients see; empty for a certificate from outside the mesh.</summary>
    public string OwnUri => Identity?.Uri ?? "";

    public string OwnService { get; }

    public string? OwnDomain { get; }

    public bool RequiresCertificate => _trust is not null;

    /// <summary>
    /// Whether a client belongs to the proxy's trust domain, or to a peer whose root certificates the chain has.
    /// </summary>
    public bool IsInTrustedDomain(DownstreamIdentity caller) =>
        Array.Exists(_origins, it => caller.Uri.StartsWith(it, StringComparison.Ordinal));

    /// <summary>Returns the SNI of a ClientHello if no certificate covers it. In the mesh, the SNI is no host name.</summary>
    public string? FindUncoveredName(byte[] hello) =>
        !RequiresCertificate
        && Listeners.ClientHello.ReadServerName(hello) is { Length: > 0 } name
        && Identity?.Certificate.Covers(name) != true
        && !SecretNames.Any(it => _findSecret(it)?.Covers(name) == true)
            ? name
            : null;

    /// <summary>Performs the handshake, and returns the client's identity.</summary>
    /// <exception cref="AuthenticationException">The handshake failed, or the client is not trusted.</exception>
    public async Task<DownstreamIdentity> AcceptAsync(SslStream stream, CancellationToken cancellationToken)
    {
        UntrustedPeerException? untrusted = null;

        // After a HelloRetryRequest, .NET asks for the options again, and rejects other options.
        SslServerAuthenticationOptions? options = null;
        try
        {
            await stream.AuthenticateAsServerAsync(
                (_, hello, _, _) =>
                    new(options ??= CreateOptions(hello.ServerName, rejection => untrusted = rejection)),
                state: null,
                cancellationToken
            );
        }
        catch (AuthenticationException) when (untrusted is not null)
        {
            throw untrusted;
        }

        if (!RequiresCertificate)
        {
            return DownstreamIdentity.Anonymous;
        }

        if (stream.RemoteCertificate is X509Certificate2 shown && CertificateTrust.GetUris(shown) is [var uri])
        {
            return new DownstreamIdentity(uri, shown);
        }

        throw new AuthenticationException("the client's certificate does not have exactly one URI");
    }

    private SslServerAuthenticationOptions CreateOptions(string serverName, Action<UntrustedPeerException> rejected)
    {
        var server = new TlsServer
        {
            Certificate = Identity?.Certificate ?? ChooseSecret(serverName),
            ClientTrust = _trust,
            TrustFor = _trustFor,
        };
        var options = server.Options(rejected);
        options.EnabledSslProtocols = _versions;
        options.CipherSuitesPolicy = _suites;
        options.ApplicationProtocols = _protocols;
        return options;
    }

    /// <summary>As in Envoy, the first certificate serves the clients whose SNI no certificate covers.</summary>
    private OwnCertificate ChooseSecret(string serverName)
    {
        var usable = SecretNames.Select(_findSecret).Where(static it => it?.Certificate is not null).ToList();
        return (usable.Find(it => it?.Covers(serverName) == true) ?? usable.FirstOrDefault())?.Certificate
            ?? throw new AuthenticationException("the listener has no usable certificate");
    }

    /// <summary>
    /// Selects the root certificates of the client's trust domain, so that no CA can vouch for another domain.
    /// </summary>
    private static CertificateTrust? FindDomainTrust(
        Dictionary<string, CertificateTrust> domains,
        X509Certificate2 shown
    ) =>
        CertificateTrust.GetUris(shown) is [var uri] && SpiffeUri.TryParse(uri, out var id, out _)
            ? domains.GetValueOrDefault(id.Host)
            : null;
}
