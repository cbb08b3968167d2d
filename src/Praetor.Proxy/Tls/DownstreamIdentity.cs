using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Mesh.Spiffe;

namespace Praetor.Proxy.Tls;

/// <summary>
/// The verified identity of the client of an accepted connection. The values that requests need are computed once for
/// the connection.
/// </summary>
internal sealed class DownstreamIdentity
{
    private readonly X509Certificate2? _certificate;
    private string? _pem;

    /// <param name="uri">The SPIFFE ID in the certificate.</param>
    /// <param name="certificate">
    /// <see cref="System.Net.Security.SslStream"/> does not dispose of a certificate that it has returned, so the
    /// certificate's finalizer frees it.
    /// </param>
    public DownstreamIdentity(string uri, X509Certificate2? certificate)
    {
        (Uri, _certificate) = (uri, certificate);
        (Service, Domain) = ParseNames(uri);
    }

    /// <summary>A client that has presented no certificate.</summary>
    public static DownstreamIdentity Anonymous { get; } = new("", null);

    public string Uri { get; }

    /// <summary>For logs and metrics; empty for <see cref="Anonymous"/>.</summary>
    public string Service { get; }

    /// <summary>The trust domain of a service; null for any other client.</summary>
    public string? Domain { get; }

    public string Subject => _certificate?.Subject ?? "";

    /// <summary>The SHA-256 of the certificate, in hexadecimal.</summary>
    public string Hash => Convert.ToHexStringLower(_certificate?.GetCertHash(HashAlgorithmName.SHA256) ?? []);

    /// <summary>The certificate in PEM, percent-encoded.</summary>
    public string EscapedPem => _pem ??= System.Uri.EscapeDataString(_certificate?.ExportCertificatePem() + "\n");

    public IEnumerable<string> DnsNames =>
        _certificate
            ?.Extensions.OfType<X509SubjectAlternativeNameExtension>()
            .SelectMany(static it => it.EnumerateDnsNames())
        ?? [];

    /// <summary>
    /// Extracts the service name and trust domain from a SPIFFE ID. Any other URI is returned as the name.
    /// </summary>
    public static (string Service, string? Domain) ParseNames(string uri) =>
        SpiffeUri.TryParse(uri, out var id, out _) && id is ServiceSpiffeId service
            ? (service.Service, service.Host)
            : (uri, null);
}
