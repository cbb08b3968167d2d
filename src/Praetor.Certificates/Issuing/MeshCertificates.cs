using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Chains;
using Praetor.Certificates.Pem;
using Praetor.Certificates.Trust;
using AuthorityKeyIdentifier = Org.BouncyCastle.Asn1.X509.AuthorityKeyIdentifier;
using X509CertificateStructure = Org.BouncyCastle.Asn1.X509.X509CertificateStructure;

namespace Praetor.Certificates.Issuing;

/// <summary>The extensions of mesh certificates, which match those of Consul's built-in CA.</summary>
public static class MeshCertificates
{
    /// <summary>
    /// The extensions of a CA certificate. A CA that signs only leaf certificates has a path length of 0.
    /// </summary>
    public static IEnumerable<X509Extension> ForCA(bool signsOnlyLeaves) =>
        [
            new X509KeyUsageExtension(
                X509KeyUsageFlags.DigitalSignature | X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign,
                critical: true
            ),
            new X509BasicConstraintsExtension(true, signsOnlyLeaves, 0, critical: true),
        ];

    /// <summary>The extensions of a leaf certificate, which is valid for both clients and servers.</summary>
    public static IEnumerable<X509Extension> ForLeaf() =>
        [
            new X509KeyUsageExtension(
                X509KeyUsageFlags.DigitalSignature
                    | X509KeyUsageFlags.KeyEncipherment
                    | X509KeyUsageFlags.DataEncipherment
                    | X509KeyUsageFlags.KeyAgreement,
                critical: true
            ),
            new X509EnhancedKeyUsageExtension([CertificatePurpose.Client, CertificatePurpose.Server], critical: false),
            new X509BasicConstraintsExtension(false, false, 0, critical: true),
        ];

    /// <summary>
    /// Rejects an ECDSA key that peers would reject. The system library also accepts weak curves and explicit curve
    /// parameters.
    /// </summary>
    /// <exception cref="CryptographicException">Its curve is not one of P-224, P-256, P-384 and P-521.</exception>
    public static void CheckCurve(PublicKey key)
    {
        try
        {
            ChainCertificate.CheckCurve(key);
        }
        catch (AsnContentException unnamed)
        {
            throw new CryptographicException("unsupported elliptic curve", unnamed);
        }
    }

    /// <summary>The ID of a key: the whole SHA-256 of its SubjectPublicKeyInfo.</summary>
    public static byte[] GetKeyId(PublicKey key) => SHA256.HashData(key.ExportSubjectPublicKeyInfo());

    /// <summary>The certificate's Subject Key Identifier, or the computed key ID if it has none.</summary>
    public static byte[] GetKeyId(X509Certificate2 certificate) =>
        certificate
            .Extensions.OfType<X509SubjectKeyIdentifierExtension>()
            .FirstOrDefault()
            ?.SubjectKeyIdentifierBytes.ToArray()
        ?? GetKeyId(certificate.PublicKey);

    /// <summary>The first certificate of a PEM text.</summary>
    /// <exception cref="CryptographicException">There is none, or it is malformed.</exception>
    public static X509Certificate2 FromPem(string pem) => X509CertificateLoader.LoadCertificate(DecodeFirst(pem));

    /// <summary>
    /// The Authority Key Identifier of the first certificate of a PEM text, or nothing if it has none. OpenSSL would need
    /// longer to load the certificate than the CA needed to sign it.
    /// </summary>
    /// <exception cref="CryptographicException">There is no certificate, or it is malformed.</exception>
    public static ReadOnlyMemory<byte> ReadAuthorityKeyId(string pem)
    {
        try
        {
            var extensions = X509CertificateStructure.GetInstance(DecodeFirst(pem)).Extensions;
            return AuthorityKeyIdentifier.FromExtensions(extensions)?.KeyIdentifier?.GetOctets();
        }
        catch (Exception malformed) when (malformed is ArgumentException or InvalidOperationException or IOException)
        {
            throw new CryptographicException($"malformed certificate: {malformed.Message}", malformed);
        }
    }

    private static byte[] DecodeFirst(string pem) =>
        PemBlocks.Certificates(pem).FirstOrDefault() ?? throw new CryptographicException(PemBlocks.Missing);

    /// <summary>
    /// Parses a signing request with its requested extensions. Never sign these extensions unchecked.
    /// </summary>
    /// <exception cref="CryptographicException">The first PEM block is not a valid signing request.</exception>
    public static CertificateRequest RequestFromPem(string pem)
    {
        if (!PemEncoding.TryFind(pem, out var block))
        {
            throw new CryptographicException(PemBlocks.Missing);
        }

        if (pem[block.Label] != "CERTIFICATE REQUEST")
        {
            throw new CryptographicException("first PEM-block should be CERTIFICATE REQUEST type");
        }

        return CertificateRequest.LoadSigningRequest(
            Convert.FromBase64String(pem[block.Base64Data]),
            HashAlgorithmName.SHA256,
            CertificateRequestLoadOptions.SkipSignatureValidation
                | CertificateRequestLoadOptions.UnsafeLoadCertificateExtensions
        );
    }
}
