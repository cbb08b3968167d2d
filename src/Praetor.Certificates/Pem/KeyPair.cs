using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Praetor.Certificates.Pem;

/// <summary>Joins a certificate and its private key, which is ECDSA or RSA.</summary>
public static class KeyPair
{
    /// <summary>The first certificate of a PEM text, with the first key of another.</summary>
    /// <remarks>
    /// As in Go, the key's format (PKCS #1, PKCS #8 or SEC 1) is detected from its content, not from its PEM label.
    /// </remarks>
    /// <exception cref="CryptographicException">
    /// One is missing or malformed, or they do not belong together.
    /// </exception>
    public static X509Certificate2 FromPem(string certificatePem, string keyPem)
    {
        using var certificate = X509CertificateLoader.LoadCertificate(
            PemBlocks.Certificates(certificatePem).FirstOrDefault()
                ?? throw new CryptographicException("tls: failed to find any PEM data in certificate input")
        );
        var key =
            PemBlocks.PrivateKey(keyPem)
            ?? throw new CryptographicException("tls: failed to find any PEM data in key input");
        try
        {
            return X509Certificate2.CreateFromPem(
                certificate.ExportCertificatePem(),
                PemEncoding.WriteString(DetectLabel(key), key)
            );
        }
        catch (ArgumentException other)
        {
            throw new CryptographicException("tls: private key does not match public key", other);
        }
    }

    /// <summary>All three forms begin with a version. The type of the second field tells them apart.</summary>
    internal static string DetectLabel(byte[] key)
    {
        try
        {
            var fields = new AsnReader(key, AsnEncodingRules.BER).ReadSequence();
            fields.ReadIntegerBytes();
            var second = fields.PeekTag();
            return second == Asn1Tag.Integer ? "RSA PRIVATE KEY"
                : second == Asn1Tag.PrimitiveOctetString ? "EC PRIVATE KEY"
                : "PRIVATE KEY";
        }
        catch (AsnContentException malformed)
        {
            throw new CryptographicException("tls: failed to parse private key; it must not be encrypted", malformed);
        }
    }
}
