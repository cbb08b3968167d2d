using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Trust;

namespace Praetor.Certificates.Connections;

/// <summary>
/// The side that opens TLS connections. A handshake with a server that is not trusted throws
/// <see cref="UntrustedPeerException"/>, which the framework wraps.
/// </summary>
public sealed record TlsClient
{
    /// <summary>Trusts the system CAs, and presents no client certificate.</summary>
    public static TlsClient Default { get; } = new() { Trust = CertificateTrust.Machine };

    /// <summary>
    /// The CAs that verify servers. Null disables verification, for operators who have configured that.
    /// </summary>
    public required CertificateTrust? Trust { get; init; }

    /// <summary>Whether the server's certificate must match the requested host.</summary>
    public bool VerifiesHost { get; init; } = true;

    /// <summary>The client certificate for servers that request one, or null.</summary>
    public OwnCertificate? Certificate { get; init; }

    /// <summary>The options of a handshake. The caller may add versions, suites and protocols.</summary>
    /// <param name="host">The server's name or address.</param>
    public SslClientAuthenticationOptions Options(string? host) =>
        new()
        {
            TargetHost = host,
            ClientCertificateContext = Certificate?.Context,
            // A resumed session has no intermediate certificates, and may have been verified with other CAs.
            AllowTlsResume = false,
            AllowRenegotiation = false,
            CertificateChainPolicy = CertificateTrust.BuildChainPolicy(Trust),
            RemoteCertificateValidationCallback = (stream, certificate, chain, _) =>
                Accepts((SslStream)stream, certificate as X509Certificate2, chain),
        };

    // It throws instead of returning false, because the framework's own exception would not say why.
    private bool Accepts(SslStream stream, X509Certificate2? certificate, X509Chain? chain)
    {
        if (Trust is null)
        {
            return true;
        }

        if (certificate is null || chain is null)
        {
            throw new UntrustedPeerException("tls: server didn't provide a certificate");
        }

        var host = VerifiesHost ? stream.TargetHostName : null;
        return Trust.Validate(certificate, chain, CertificatePurpose.Server, host) is not { } fault
            ? true
            : throw new UntrustedPeerException(fault, certificate);
    }
}
