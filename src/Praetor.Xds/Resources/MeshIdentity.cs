using Envoy.Config.Core.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Google.Protobuf;
using Praetor.Foundation.Network;
using Praetor.Mesh.Spiffe;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Xds.Graph;
using Praetor.Xds.Peers;
using Praetor.Xds.Queries;
using Praetor.Xds.Secrets;

namespace Praetor.Xds.Resources;

/// <summary>Holds a proxy's certificates and settings for mTLS, and creates transport sockets from them.</summary>
/// <param name="Secret">The secret of the leaf certificate.</param>
/// <param name="Leaf">The certificate that the proxy presents, with its key.</param>
/// <param name="Roots">The trusted root certificates.</param>
/// <param name="Mesh">The <c>mesh</c> config entry, or an empty one.</param>
/// <param name="Form">How the proxy receives the certificates.</param>
internal sealed record MeshIdentity(
    LeafSecret Secret,
    IssuedCert Leaf,
    TrustRoots Roots,
    MeshConfig Mesh,
    CertificateForm Form
)
{
    /// <summary>Returns a service's identity. While an input is missing, it returns null and the proxy waits.</summary>
    public static MeshIdentity? Find(RenderContext renderContext, string service, CertificateForm form)
    {
        var secret = LeafSecret.ForService(service);
        return Find(renderContext, secret, renderContext.Require(secret.Query), form);
    }

    /// <summary>
    /// Returns a mesh gateway's identity, or null while an input is missing. If the token may not get the leaf
    /// certificate, the gateway continues without it.
    /// </summary>
    public static MeshIdentity? FindForMeshGateway(RenderContext renderContext, CertificateForm form) =>
        Find(renderContext, LeafSecret.ForMeshGateway, renderContext.Read(LeafSecret.ForMeshGateway.Query), form);

    public static MeshConfig? FindMesh(RenderContext renderContext) =>
        renderContext.Require(EntriesQuery.Mesh) is { } entries
            ? (entries is [var entry, ..] ? entry.As<MeshConfig>() : MeshConfig.Empty)
            : null;

    /// <summary>The SPIFFE ID that the instances of a service present.</summary>
    public ServiceSpiffeId GetId(string service, string datacenter) => new(Roots.TrustDomain, datacenter, service);

    /// <summary>
    /// Configures outgoing connections. Only a certificate with the expected SPIFFE ID is accepted. As with the following
    /// methods, <c>resources</c> gets the secrets that the result names.
    /// </summary>
    public TransportSocket Outgoing(ResourceSet resources, string sni, SpiffeId expected) =>
        Outgoing(resources, sni, [expected.ToString()], (new RootsSecret(), Roots.Pem));

    /// <summary>Configures outgoing connections to a peer's service. Pass at least one expected ID.</summary>
    public TransportSocket Outgoing(
        ResourceSet resources,
        string sni,
        IReadOnlyList<string> expected,
        PeerBundle peer
    ) => Outgoing(resources, sni, expected, (new PeerRootsSecret(peer.Peer), peer.Pem));

    /// <summary>Configures incoming connections to a service, from this cluster and from the given peers.</summary>
    public TransportSocket Incoming(ResourceSet resources, string protocol, (string Service, TrustedPeers Peers) callee)
    {
        var contexts = new TlsContexts(Form, resources);
        var common = Present(contexts, BuildParameters(Mesh.Tls?.Incoming));
        contexts.VerifyClients(
            common,
            new InboundRootsSecret(callee.Service, callee.Peers),
            SecretContent.FromRoots(Roots, callee.Peers),
            areRequired: true
        );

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
    /// Creates the TLS context for a port of an ingress or API gateway. It uses the given parameters instead of the <c>mesh</c>
    /// config entry.
    /// </summary>
    public CommonTlsContext BuildFrontContext(ResourceSet resources, TlsParameters parameters)
    {
        var contexts = new TlsContexts(Form, resources);
        var common = Present(contexts, parameters);
        contexts.VerifyClients(common, new RootsSecret(), SecretContent.FromRoots(Roots.Pem), areRequired: false);
        return common;
    }

    /// <summary>A certificate that the proxy reads from its own disk.</summary>
    public static TlsCertificate BuildFileCertificate((string Certificate, string Key) paths) =>
        new()
        {
            CertificateChain = new DataSource { Filename = paths.Certificate },
            PrivateKey = new DataSource { Filename = paths.Key },
        };

    private static MeshIdentity? Find(
        RenderContext renderContext,
        LeafSecret secret,
        IssuedCert? leaf,
        CertificateForm form
    ) =>
        (renderContext.Require(new RootsQuery()), FindMesh(renderContext)) is ({ } roots, { } mesh) && leaf is not null
            ? new(secret, leaf, roots, mesh, form)
            : null;

    private TransportSocket Outgoing(
        ResourceSet resources,
        string sni,
        IReadOnlyList<string> expected,
        (SecretNode Secret, string Pem) roots
    )
    {
        var contexts = new TlsContexts(Form, resources);
        var common = Present(contexts, BuildParameters(Mesh.Tls?.Outgoing));
        contexts.VerifyServers(common, roots.Secret, SecretContent.FromRoots(roots.Pem), expected);
        return CreateSocket(new UpstreamTlsContext { CommonTlsContext = common, Sni = sni });
    }

    private CommonTlsContext Present(TlsContexts contexts, TlsParameters parameters)
    {
        var common = new CommonTlsContext { TlsParams = parameters };
        contexts.Present(common, Secret, LeafSecret.ToContent(Leaf));
        return common;
    }

    private static TlsParameters BuildParameters(MeshTlsParameters? parameters) =>
        BuildParameters(parameters?.TlsMinVersion ?? "", parameters?.TlsMaxVersion ?? "", parameters?.CipherSuites);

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
