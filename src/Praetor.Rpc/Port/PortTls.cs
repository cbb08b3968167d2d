using System.Net.Security;
using Praetor.Model.Membership;

namespace Praetor.Rpc.Port;

/// <summary>
/// How connections between agents and servers use TLS at the moment. It is read again for each connection, because
/// certificates and rules are reloaded while the agent runs.
/// </summary>
public sealed record PortTls
{
    /// <summary>Neither side uses TLS.</summary>
    public static PortTls Off { get; } = new();

    /// <summary>Does the server's side of a handshake; null: connections with TLS are refused.</summary>
    public Func<Stream, CancellationToken, ValueTask<SslStream>>? Accept { get; init; }

    /// <summary>
    /// Does the server's side of a handshake with a client that need not have a certificate; null: such connections are
    /// refused.
    /// </summary>
    public Func<Stream, CancellationToken, ValueTask<SslStream>>? AcceptInsecure { get; init; }

    /// <summary>
    /// Does the server's side of a handshake with which a connection begins. Mesh gateways pass such connections on
    /// from anywhere, so the client must have a trusted certificate whatever the rules say. Null: they are refused.
    /// </summary>
    public Func<Stream, CancellationToken, ValueTask<SslStream>>? AcceptNative { get; init; }

    /// <summary>Whether incoming connections without TLS are refused (<c>verify_incoming</c>).</summary>
    public bool IsRequiredIncoming { get; init; }

    /// <summary>Whether the peer of a connection that was accepted with TLS may send Raft messages.</summary>
    public Func<SslStream, bool> IsServer { get; init; } = static _ => true;

    /// <summary>Whether that peer is a server of any datacenter, and so may send messages of the WAN pool.</summary>
    public Func<SslStream, bool> IsFederatedServer { get; init; } = static _ => false;

    /// <summary>
    /// Does the client's side of a handshake through mesh gateways, which names the server and the protocol. The
    /// server's certificate is verified for that name whatever the rules say. Null if the agent lacks a certificate or
    /// authorities.
    /// </summary>
    public Func<
        Stream,
        ServerAddress,
        SslApplicationProtocol,
        CancellationToken,
        ValueTask<SslStream>
    >? ConnectNative { get; init; }

    /// <summary>
    /// Does the client's side of a handshake with a server of the named datacenter; null: no TLS is used.
    /// </summary>
    public Func<Stream, string, CancellationToken, ValueTask<SslStream>>? Connect { get; init; }

    /// <summary>Whether no connection without TLS may be opened (<c>verify_outgoing</c>).</summary>
    public bool IsRequiredOutgoing { get; init; }
}
