using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Trust;

namespace Praetor.Certificates.Connections;

/// <summary>The side that accepts TLS connections.</summary>
public sealed record TlsServer
{
    /// <summary>The certificate that this server presents to clients.</summary>
    public required OwnCertificate Certificate { get; init; }

    /// <summary>The CAs that verify client certificates. If null, no client certificate is requested.</summary>
    public required CertificateTrust? ClientTrust { get; init; }

    /// <summary>Additional CAs for a client that fails verification with <see cref="ClientTrust"/>, or null.</summary>
    public CertificateTrust? FurtherTrust { get; init; }

    /// <summary>Called during the handshake if only <see cref="FurtherTrust"/> verifies the client.</summary>
    public Action? FurtherTrustUsed { get; init; }

    /// <summary>
    /// Selects the CAs for a client's certificate, instead of <see cref="ClientTrust"/>. A null result rejects the
    /// client. The handshake then names no CAs, because a client withholds a certificate whose CA the list lacks.
    /// </summary>
    public Func<X509Certificate2, CertificateTrust?>? TrustFor { get; init; }

    /// <summary>The options of a handshake. The caller may add versions, suites and protocols.</summary>
    /// <param name="rejected">Receives the reason before the handshake with an untrusted client fails.</param>
    public SslServerAuthenticationOptions Options(Action<UntrustedPeerException> rejected) =>
        new()
        {
            ServerCertificateContext =
                ClientTrust is not null && TrustFor is null
                    ? Certificate.GetNamingContext(ClientTrust, FurtherTrust)
                    : Certificate.Context,
            ClientCertificateRequired = ClientTrust is not null,
            // A resumed session has no intermediate certificates, and may have been verified with other CAs.
            AllowTlsResume = false,
            CertificateChainPolicy = CertificateTrust.BuildChainPolicy(ClientTrust),
            RemoteCertificateValidationCallback = (_, certificate, chain, _) =>
            {
                if (Validate(certificate as X509Certificate2, chain) is not { } rejection)
                {
                    return true;
                }

                rejected(rejection);
                return false;
            },
        };

    private UntrustedPeerException? Validate(X509Certificate2? certificate, X509Chain? chain)
    {
        if (ClientTrust is null)
        {
            return null;
        }

        if (certificate is null || chain is null)
        {
            return new("tls: client didn't provide a certificate");
        }

        if ((TrustFor is null ? ClientTrust : TrustFor(certificate)) is not { } trust)
        {
            return new("x509: certificate is of an unknown trust domain", certificate);
        }

        if (trust.Validate(certificate, chain, CertificatePurpose.Client, host: null) is not { } fault)
        {
            return null;
        }

        if (
            FurtherTrust is { } further
            && further.Validate(certificate, chain, CertificatePurpose.Client, host: null) is null
        )
        {
            FurtherTrustUsed?.Invoke();
            return null;
        }

        return new(fault, certificate);
    }
}
