using System.Net;
using System.Net.Security;

namespace Praetor.Http.Serving;

/// <summary>Where the API is served with TLS.</summary>
public sealed record HttpsListeners
{
    public required IReadOnlyList<EndPoint> Addresses { get; init; }

    /// <summary>
    /// Gives certificate and rules for one connection. Its argument is called with the reason if the client is not
    /// trusted.
    /// </summary>
    public required Func<Action<string>, SslServerAuthenticationOptions> Tls { get; init; }

    /// <summary>Called between a client's first and second message, if the client must show a certificate.</summary>
    public required Action<SslStream> CertificateRequested { get; init; }

    /// <summary>
    /// Called with the address of a client, which may be null, and the reason why its handshake failed. From any
    /// thread.
    /// </summary>
    public required Action<EndPoint?, string> Rejected { get; init; }

    /// <summary>How long a client may take for its first byte, and how long for the rest of the handshake.</summary>
    public required TimeSpan HandshakeTimeout { get; init; }
}
