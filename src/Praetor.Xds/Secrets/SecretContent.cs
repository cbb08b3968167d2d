using Envoy.Config.Core.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Praetor.Xds.Graph;
using Praetor.Xds.Peers;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Secrets;

/// <summary>
/// A certificate with its key, or a set of root certificates. Only the methods of this class create one, and they reject empty
/// input, because Envoy stops verifying clients if a secret has no root certificates.
/// </summary>
internal sealed class SecretContent
{
    private SecretContent(TlsCertificate certificate) => Certificate = certificate;

    private SecretContent(CertificateValidationContext roots) => Roots = roots;

    /// <summary>Null for root certificates.</summary>
    public TlsCertificate? Certificate { get; }

    /// <summary>
    /// Null for a certificate. It never has matchers for the other side's names. Envoy would add them to the matchers of every
    /// cluster that uses the secret.
    /// </summary>
    public CertificateValidationContext? Roots { get; }

    /// <exception cref="RenderException">The certificate or the key is empty.</exception>
    public static SecretContent FromCertificate((string Certificate, string Key) pem) =>
        new(new TlsCertificate { CertificateChain = ToPem(pem.Certificate), PrivateKey = ToPem(pem.Key) });

    /// <summary>Names a certificate that the proxy reads from its own disk.</summary>
    /// <exception cref="RenderException">A path is empty.</exception>
    public static SecretContent FromFiles((string Certificate, string Key) paths) =>
        new(MeshIdentity.BuildFileCertificate((NotEmpty(paths.Certificate), NotEmpty(paths.Key))));

    /// <exception cref="RenderException">There is no root certificate.</exception>
    public static SecretContent FromRoots(string pem) =>
        new(new CertificateValidationContext { TrustedCa = Basics.Inline(NotEmpty(pem)) });

    /// <summary>With peers, each root certificate is trusted only for its own trust domain.</summary>
    /// <exception cref="RenderException">A trust domain has no root certificate.</exception>
    public static SecretContent FromRoots(TrustRoots own, TrustedPeers peers)
    {
        if (peers.All.Count == 0)
        {
            return FromRoots(own.Pem);
        }

        var domains = peers
            .All.Select(static it => new TrustRoots(it.TrustDomain, it.Pem))
            .Append(own)
            .DistinctBy(static it => it.TrustDomain, StringComparer.Ordinal)
            .OrderBy(static it => it.TrustDomain, StringComparer.Ordinal)
            .Select(static it => new SPIFFECertValidatorConfig.Types.TrustDomain
            {
                Name = it.TrustDomain,
                TrustBundle = Basics.Inline(NotEmpty(it.Pem)),
            });
        var validator = new TypedExtensionConfig
        {
            Name = "envoy.tls.cert_validator.spiffe",
            TypedConfig = Basics.Pack(new SPIFFECertValidatorConfig { TrustDomains = { domains } }),
        };
        return new(new CertificateValidationContext { CustomValidatorConfig = validator });
    }

    public Secret ToSecret(string name) =>
        Roots is null
            ? new() { Name = name, TlsCertificate = Certificate }
            : new() { Name = name, ValidationContext = Roots };

    private static DataSource ToPem(string pem) => Basics.Inline(NotEmpty(pem).EndsWith('\n') ? pem : pem + "\n");

    private static string NotEmpty(string text) =>
        string.IsNullOrWhiteSpace(text) ? throw new RenderException("a certificate or a key is empty") : text;
}
