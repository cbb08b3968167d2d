namespace Praetor.Rpc.Port;

/// <summary>
/// The protocol of a connection to the server port. It is sent as the first byte, and again as the first byte inside
/// TLS.
/// </summary>
public enum ConnectionKind : byte
{
    /// <summary>Calls, one after another.</summary>
    Calls = 0,

    /// <summary>The connection carries Raft's messages.</summary>
    Raft = 1,

    /// <summary>A TLS handshake follows, then another kind.</summary>
    Tls = 3,

    /// <summary>A yamux session whose streams carry calls.</summary>
    MultiplexedCalls = 4,

    /// <summary>One snapshot, saved or restored.</summary>
    Snapshot = 5,

    /// <summary>
    /// A TLS handshake follows in which the client need not have a certificate, and then calls: an agent gets its
    /// certificate this way.
    /// </summary>
    TlsInsecure = 7,

    /// <summary>The connection carries gRPC over HTTP/2.</summary>
    Grpc = 8,

    /// <summary>Gossip packets of the WAN pool. Only <see cref="ApplicationProtocols"/> can select this kind.</summary>
    GossipPackets = 0xfe,

    /// <summary>A gossip stream of the WAN pool. Only ALPN can select this kind.</summary>
    GossipStream = 0xff,
}
