namespace Praetor.Rpc.Port;

/// <summary>What a connection to the server port is for: its first byte, and again the first byte inside TLS.</summary>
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

    /// <summary>
    /// Packets of the WAN pool. It is no first byte: only <see cref="ApplicationProtocols"/> choose it.
    /// </summary>
    GossipPackets = 0xfe,

    /// <summary>One stream of the WAN pool. It is no first byte either.</summary>
    GossipStream = 0xff,
}
