using Praetor.Model.Protos;
using Praetor.Model.Subscriptions;

namespace Praetor.Links;

/// <summary>
/// Calls the servers of a peer, each call on a connection of its own. A server that cannot be reached, or whose
/// certificate is refused, is the status <see cref="CallCode.Unavailable"/> with the reason; no method throws but for
/// its token. From any thread.
/// </summary>
public interface IPeerDialer
{
    /// <summary>Gives the secret of a token to the acceptor.</summary>
    /// <returns>The secret for the stream; null if the status is not Ok.</returns>
    ValueTask<(string? Secret, CallStatus Status)> ExchangeSecretAsync(
        PeerTarget target,
        string peerId,
        string establishmentSecret,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Begins to open a stream, and does not wait. If that fails, the stream's first message is its end.
    /// </summary>
    IDialedCall Open(PeerTarget target);
}

/// <summary>A server of a peer, or a mesh gateway before it.</summary>
public sealed record PeerTarget
{
    /// <summary><c>host:port</c>; the host may be a name.</summary>
    public required string Address { get; init; }

    /// <summary>The name that the server's certificate must have, by which gateways route too.</summary>
    public required string ServerName { get; init; }

    /// <summary>The authorities of that certificate, in PEM. Without any, the connection has no TLS.</summary>
    public required IReadOnlyList<string> Roots { get; init; }

    public static PeerTarget Of(Peering peering, string address) =>
        new()
        {
            Address = address,
            ServerName = peering.PeerServerName,
            Roots = [.. peering.PeerCaPems],
        };
}
