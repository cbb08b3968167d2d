using Praetor.Model.Protos;
using Praetor.Model.Subscriptions;

namespace Praetor.ServerCalls;

/// <summary>
/// Calls a peer's servers, with a new connection for each call. If a server is unreachable or its certificate is
/// rejected, the result is <see cref="CallCode.Unavailable"/> with the reason. The methods throw only on cancellation.
/// Thread-safe.
/// </summary>
public interface IPeerDialer
{
    /// <summary>Exchanges a peering token's secret for the stream secret.</summary>
    /// <returns>The secret for the stream; null if the status is not Ok.</returns>
    ValueTask<(string? Secret, CallStatus Status)> ExchangeSecretAsync(
        PeerTarget target,
        string peerId,
        string establishmentSecret,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Starts to open a stream without waiting. If opening fails, the first read returns <c>PeerStreamEnd</c>.
    /// </summary>
    IDialedCall Open(PeerTarget target);
}

/// <summary>A server of a peer, or a mesh gateway in front of it.</summary>
public sealed record PeerTarget
{
    /// <summary><c>host:port</c>; the host may be a name.</summary>
    public required string Address { get; init; }

    /// <summary>The name that the server's certificate must have, by which gateways route too.</summary>
    public required string ServerName { get; init; }

    /// <summary>
    /// The CA certificates that verify that certificate, in PEM. Without any, the connection has no TLS.
    /// </summary>
    public required IReadOnlyList<string> Roots { get; init; }

    public static PeerTarget FromPeering(Peering peering, string address) =>
        new()
        {
            Address = address,
            ServerName = peering.PeerServerName,
            Roots = [.. peering.PeerCaPems],
        };
}
