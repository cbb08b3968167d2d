using Envoy.Config.Core.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Envoy.Type.Matcher.V3;
using Google.Protobuf;
using Praetor.Foundation.Network;
using Praetor.Mesh.Spiffe;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Xds.Graph;
using Praetor.Xds.Peers;
using Praetor.Xds.Queries;

namespace Praetor.Xds.Resources;

/// <summary>Holds a proxy's certificates and settings for mTLS, and creates transport sockets from them.</summary>
/// <param name="Leaf">The certificate that the proxy presents, with its key.</param>
/// <param name="Roots">The trusted root certificates.</param>
/// <param name="Mesh">The <c>mesh</c> config entry, or an empty one.</param>
internal sealed record MeshIdentity(IssuedCert Leaf, TrustRoots Roots, MeshConfig Mesh)
{
    /// <summary>Returns a service's identity. While an input is missing, it returns null and the proxy waits.</summary>
    public static MeshIdentity? Find(RenderContext renderContext, string service) =>
        (
            renderContext.Require(new ServiceLeafQuery(service)),
            renderContext.Require(new RootsQuery()),
            FindMesh(renderContext)
        )
            is ({ } leaf, { } roots, { } mesh)
            ? new(leaf, roots, mesh)
            : null;

    /// <summary>
    /// Returns a mesh gateway's identity, or null while an input is missing. If the token may not get the leaf
    /// certificate, the gateway continues without it.
    /// </summary>
    public static MeshIdentity? FindForMeshGateway(RenderContext renderContext) =>
        (
            renderContext.Read(new MeshGatewayLeafQuery()),
            renderContext.Require(new RootsQuery()),
            FindMesh(renderContext)
        )
            is ({ } leaf, { } roots, { } mesh)
            ? new(leaf, roots, mesh)
            : null;

    public static MeshConfig? FindMesh(RenderContext renderContext) =>
        renderContext.Require(EntriesQuery.Mesh) is { } entries
            ? (entries is [var entry, ..] ? entry.As<MeshConfig>() : MeshConfig.Empty)
            : null;

    /// <summary>The SPIFFE ID that the instances of a service present.</summary>
    public ServiceSpiffeId GetId(string service, string datacenter) => new(Roots.TrustDomain, datacenter, service);

    /// <summary>Configures outgoing connections. Only a certificate with the expected SPIFFE ID is accepted.</summary>
    public TransportSocket Outgoing(string sni, SpiffeId expected) => Outgoing(sni, [expected.ToString()], Roots.Pem);

    /// <summary>
    /// Configures outgoing connections with the given root certificates. Pass at least one expected ID.
    /// </summary>
    public TransportSocket Outgoing(string sni, IReadOnlyList<string> expected, string roots)
    {
        var common = Common(Mesh.Tls?.Outgoing);
        common.ValidationContext = new CertificateValidationContext
        {
            TrustedCa = Basics.Inline(roots),
            MatchSubjectAltNames = { expected.Select(static it => new StringMatcher { Exact = it }) },
        };
        return CreateSocket(new UpstreamTlsContext { CommonTlsContext = common, Sni = sni });
    }

    /// <summary>
    /// Configures incoming connections. With peers, each root certificate is trusted only for its own trust domain.
    /// </summary>
    public TransportSocket Incoming(string protocol, TrustedPeers peers)
    {
        var common = Common(Mesh.Tls?.Incoming);
        if (peers.All.Count > 0)
        {
            var domains = peers
                .All.Select(static it => new TrustRoots(it.TrustDomain, it.Pem))
                .Append(Roots)
                .DistinctBy(static it => it.TrustDomain, StringComparer.Ordinal)
                .OrderBy(static it => it.TrustDomain, StringComparer.Ordinal)
                .Select(static it => new SPIFFECertValidatorConfig.Types.TrustDomain
                {
                    Name = it.TrustDomain,
                    TrustBundle = Basics.Inline(it.Pem),
                });
            common.ValidationContext = new CertificateValidationContext
            {
                CustomValidatorConfig = new TypedExtensionConfig
                {
                    Name = "envoy.tls.cert_validator.spiffe",
                    TypedConfig = Basics.Pack(new SPIFFECertValidatorConfig { TrustDomains = { domains } }),
                },
            };
        }

        return Accepting(common, protocol, requiresCertificate: true);
    }

    /// <summary>
    /// Configures incoming connections with the given TLS context, and offers the protocol through ALPN.
    /// </summary>
    public static TransportSocket Accepting(CommonTlsContext common, string protocol, bool requiresCertificate)
    {
        common.AlpnProtocols.Add(
            protocol switch
            {
                "http" => ["http/1.1"],
                "http2" or "grpc" => ["h2", "http/1.1"],
                _ => Array.Empty<string>(),
            }
        );
        return CreateSocket(
            new DownstreamTlsContext { CommonTlsContext = common, RequireClientCertificate = requiresCertificate }
        );
    }

    public static TransportSocket CreateSocket(IMessage context) =>
        new() { Name = "tls", TypedConfig = Basics.Pack(context) };

    /// <summary>
    /// Converts the TLS versions and cipher suites of a config entry. Empty values select Envoy's defaults.
    /// </summary>
    public static TlsParameters BuildParameters(string versionMin, string versionMax, IReadOnlyList<string>? suites) =>
        new()
        {
            TlsMinimumProtocolVersion = ParseVersion(versionMin),
            TlsMaximumProtocolVersion = ParseVersion(versionMax),
            CipherSuites = { (suites ?? []).Select(CipherSuiteNames.ToOpenSslName) },
        };

    /// <summary>
    /// Creates a TLS context with the leaf and root certificates. It uses the given parameters instead of the
    /// <c>mesh</c> config entry.
    /// </summary>
    public CommonTlsContext BuildContext(TlsParameters parameters) =>
        new()
        {
            TlsParams = parameters,
            TlsCertificates = { BuildInlineCertificate((Leaf.CertPEM, Leaf.PrivateKeyPEM)) },
            ValidationContext = new CertificateValidationContext { TrustedCa = Basics.Inline(Roots.Pem) },
        };

    public static TlsCertificate BuildInlineCertificate((string Certificate, string Key) pem) =>
        new() { CertificateChain = ToInlinePem(pem.Certificate), PrivateKey = ToInlinePem(pem.Key) };

    /// <summary>A certificate that the proxy reads from its own disk.</summary>
    public static TlsCertificate BuildFileCertificate((string Certificate, string Key) paths) =>
        new()
        {
            CertificateChain = new DataSource { Filename = paths.Certificate },
            PrivateKey = new DataSource { Filename = paths.Key },
        };

    private CommonTlsContext Common(MeshTlsParameters? parameters) =>
        BuildContext(
            BuildParameters(parameters?.TlsMinVersion ?? "", parameters?.TlsMaxVersion ?? "", parameters?.CipherSuites)
        );

    private static DataSource ToInlinePem(string pem) => Basics.Inline(pem.EndsWith('\n') ? pem : pem + "\n");

    private static TlsParameters.Types.TlsProtocol ParseVersion(string name) =>
        name switch
        {
            "TLSv1_0" => TlsParameters.Types.TlsProtocol.Tlsv10,
            "TLSv1_1" => TlsParameters.Types.TlsProtocol.Tlsv11,
            "TLSv1_2" => TlsParameters.Types.TlsProtocol.Tlsv12,
            "TLSv1_3" => TlsParameters.Types.TlsProtocol.Tlsv13,
            _ => TlsParameters.Types.TlsProtocol.TlsAuto,
        };
}
