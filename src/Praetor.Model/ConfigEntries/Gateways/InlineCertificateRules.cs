using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Proxies;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>
/// Checks that the certificate and the key of an <see cref="InlineCertificate"/> can be served. It checks neither trust
/// nor expiry. The error texts and their order are Consul's.
/// </summary>
internal static class InlineCertificateRules
{
    // Envoy rejects a shorter key.
    private const int RsaBitsMin = 2048;

    private const string AlternativeNamesOid = "2.5.29.17";
    private const string Ed25519Oid = "1.3.101.112";

    public static string? Validate(InlineCertificate entry)
    {
        if (PemText.Validate(entry.PrivateKey + entry.Certificate) is { } tooMany)
        {
            return tooMany;
        }

        if (!IsPem(entry.PrivateKey))
        {
            return "failed to parse private key PEM";
        }

        if (!IsPem(entry.Certificate))
        {
            return "failed to parse certificate PEM";
        }

        try
        {
            using var certificate = X509Certificate2.CreateFromPem(entry.Certificate);
            if (certificate.GetKeyAlgorithm() == Ed25519Oid)
            {
                return "Ed25519 keys are not supported. Use a certificate with an ECDSA or RSA key";
            }

            using var rsa = certificate.GetRSAPublicKey();
            return (rsa?.KeySize < RsaBitsMin ? $"key length must be at least {RsaBitsMin} bits" : null)
                ?? ValidateKey(entry)
                ?? EntryRules.ValidateFirst(
                    ReadHosts(certificate),
                    static (host, _) => RouteRules.ValidateHostName(host)
                );
        }
        catch (CryptographicException malformed)
        {
            return $"failed to parse certificate: {malformed.Message}";
        }
    }

    public static IReadOnlyList<string> ReadHosts(InlineCertificate entry)
    {
        try
        {
            using var certificate = X509Certificate2.CreateFromPem(entry.Certificate);
            return [.. ReadHosts(certificate)];
        }
        catch (CryptographicException)
        {
            // A Consul server may have stored a certificate that only Go can parse.
            return [];
        }
    }

    public static GatewayCertificate? ReadValidity(InlineCertificate entry)
    {
        try
        {
            using var certificate = X509Certificate2.CreateFromPem(entry.Certificate);
            return new GatewayCertificate
            {
                Name = entry.Name,
                NotBefore = GoTime.From(new DateTimeOffset(certificate.NotBefore.ToUniversalTime())),
                NotAfter = GoTime.From(new DateTimeOffset(certificate.NotAfter.ToUniversalTime())),
            };
        }
        catch (CryptographicException)
        {
            // A Consul server may have stored a certificate that only Go can parse.
            return null;
        }
    }

    /// <summary>Go and Envoy find a PEM marker only at the start of a line, whereas .NET allows white space.</summary>
    private static bool IsPem(string text) =>
        PemEncoding.TryFind(text, out _)
        && text.Split('\n')
            .All(static line =>
                line.IndexOf("-----BEGIN ", StringComparison.Ordinal) <= 0
                && line.IndexOf("-----END ", StringComparison.Ordinal) <= 0
            );

    private static string? ValidateKey(InlineCertificate entry)
    {
        try
        {
            using var pair = X509Certificate2.CreateFromPem(entry.Certificate, entry.PrivateKey);
            return null;
        }
        catch (Exception other) when (other is ArgumentException or CryptographicException)
        {
            return "tls: private key does not match public key";
        }
    }

    private static IEnumerable<string> ReadHosts(X509Certificate2 certificate) =>
        certificate
            .Extensions.Where(static it => it.Oid?.Value == AlternativeNamesOid)
            .SelectMany(static it => new X509SubjectAlternativeNameExtension(it.RawData).EnumerateDnsNames())
            .Prepend(certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false));
}
