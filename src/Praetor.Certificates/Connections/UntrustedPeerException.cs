using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Trust;

namespace Praetor.Certificates.Connections;

/// <summary>
/// The other side of a handshake has no certificate, or one that is not trusted. The message is Go's error text.
/// </summary>
public sealed class UntrustedPeerException : AuthenticationException
{
    internal UntrustedPeerException(string message)
        : base(message) => Details = message;

    internal UntrustedPeerException(string fault, X509Certificate2 certificate)
        : base($"tls: failed to verify certificate: {fault}") =>
        Details =
            $"{Message} {CertificateTrust.Printable($"subject={certificate.Subject} issuer={certificate.Issuer}")}";

    /// <summary>The message with the subject and the issuer of the certificate, for the log.</summary>
    public string Details { get; }
}
