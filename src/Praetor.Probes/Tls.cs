using System.Net.Security;
using System.Security.Authentication;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;
using Praetor.Model.Services;

namespace Praetor.Probes;

/// <summary>
/// Makes the TLS connections of all probes, with the rules and error texts of Go's <c>crypto/tls</c>.
/// </summary>
internal static class Tls
{
    /// <summary>Does the handshake over a connection.</summary>
    /// <param name="connection">Owned by the result, and closed if the handshake fails.</param>
    /// <param name="type">The check, which decides whether to verify the certificate, and for which name.</param>
    /// <param name="agent">The agent's own TLS, if checks use it.</param>
    /// <param name="host">
    /// The host of the connection, whose name is verified unless the check or the agent names another one.
    /// </param>
    /// <param name="protocols">The protocols to offer by ALPN; null for none.</param>
    /// <param name="cancellationToken">Ends the handshake.</param>
    /// <exception cref="TlsException">The handshake failed, or the certificate is not accepted.</exception>
    public static async ValueTask<SslStream> ConnectAsync(
        Stream connection,
        CheckType type,
        AgentTls? agent,
        string host,
        List<SslApplicationProtocol>? protocols,
        CancellationToken cancellationToken
    )
    {
        var name = type.TlsServerName.Length > 0 ? type.TlsServerName : agent?.ServerName ?? host;
        var client = new TlsClient
        {
            Trust = type.TlsSkipVerify ? null : agent?.CACertificates ?? CertificateTrust.Machine,
            Certificate = agent?.Certificate,
        };
        var options = client.Options(name);
        options.ApplicationProtocols = protocols;
        options.CipherSuitesPolicy = CipherSuites.ForHealthChecks;
        var tls = new SslStream(connection);
        try
        {
            await tls.AuthenticateAsClientAsync(options, cancellationToken);
            return tls;
        }
        catch (Exception failure)
        {
            await tls.DisposeAsync();
            if (failure is not (AuthenticationException or IOException))
            {
                throw;
            }

            throw new TlsException(Reasons.Describe(failure), failure);
        }
    }
}

/// <summary>A TLS connection that could not be made; the message is for the check's output.</summary>
internal sealed class TlsException(string message, Exception inner) : IOException(message, inner);
