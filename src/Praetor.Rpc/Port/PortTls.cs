using System.Net.Security;
using Praetor.Model.Membership;

namespace Praetor.Rpc.Port;

/// <summary>
/// The current TLS settings for connections between agents and servers. They are read again for each connection,
/// because certificates and settings are reloaded while the agent runs.
/// </summary>
public sealed record PortTls
{
    /// <summary>Neither side uses TLS.</summary>
    public static PortTls Off { get; } = new();

    /// <summary>Performs the server side of a handshake. If it is null, TLS connections are refused.</summary>
    public Func<Stream, CancellationToken, ValueTask<SslStream>>? Accept { get; init; }

    /// <summary>
    /// Performs the server side of a handshake with a client that needs no certificate. If it is null, such connections
    /// are refused.
    /// </summary>
    public Func<Stream, CancellationToken, ValueTask<SslStream>>? AcceptInsecure { get; init; }

    /// <summary>
    /// Performs the server side of the handshake for a connection that starts directly with TLS. Mesh gateways forward
    /// such connections from anywhere, so the client must have a trusted certificate regardless of the settings. If it
    /// is null, such connections are refused.
    /// </summary>
    public Func<Stream, CancellationToken, ValueTask<SslStream>>? AcceptNative { get; init; }

    /// <summary>Whether incoming connections without TLS are refused (<c>verify_incoming</c>).</summary>
    public bool IsRequiredIncoming { get; init; }

    /// <summary>Whether the peer of a connection that was accepted with TLS may send Raft messages.</summary>
    public Func<SslStream, bool> IsServer { get; init; } = static _ => true;

    /// <summary>
    /// Whether the peer of such a connection is a server of any datacenter, and so may send WAN gossip.
    /// </summary>
    public Func<SslStream, bool> IsFederatedServer { get; init; } = static _ => false;

    /// <summary>
    /// Performs the client side of a handshake through mesh gateways, which names the server and the protocol. The
    /// server's certificate is verified for that name regardless of the settings. Null if the agent lacks a certificate
    /// or CA certificates.
    /// </summary>
    public Func<
        Stream,
        ServerAddress,
        SslApplicationProtocol,
        CancellationToken,
        ValueTask<SslStream>
    >? ConnectNative { get; init; }

    /// <summary>
    /// Performs the client side of a handshake with a server of the named datacenter. If it is null, no TLS is used.
    /// </summary>
    public Func<Stream, string, CancellationToken, ValueTask<SslStream>>? Connect { get; init; }

    /// <summary>Whether outgoing connections must use TLS (<c>verify_outgoing</c>).</summary>
    public bool IsRequiredOutgoing { get; init; }
}
