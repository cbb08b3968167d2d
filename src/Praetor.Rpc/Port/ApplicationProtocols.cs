using System.Net.Security;

namespace Praetor.Rpc.Port;

/// <summary>
/// The ALPN names with which a client selects the kind of connection during the TLS handshake. Such a client sends no
/// type byte, because mesh gateways forward only connections that begin with a handshake.
/// </summary>
public static class ApplicationProtocols
{
    /// <summary>The first byte of every TLS connection.</summary>
    internal const byte TlsHandshakeRecord = 0x16;

    private static readonly (SslApplicationProtocol Name, ConnectionKind Kind)[] Known =
    [
        (new("consul/rpc-multi"), ConnectionKind.MultiplexedCalls),
        (new("consul/rpc-single"), ConnectionKind.Calls),
        (new("consul/raft"), ConnectionKind.Raft),
        (new("consul/rpc-snapshot"), ConnectionKind.Snapshot),
        (new("consul/rpc-grpc"), ConnectionKind.Grpc),
        (new("consul/wan-gossip/packet"), ConnectionKind.GossipPackets),
        (new("consul/wan-gossip/stream"), ConnectionKind.GossipStream),
    ];

    /// <summary>What the server port offers.</summary>
    public static IReadOnlyList<SslApplicationProtocol> All { get; } = [.. Known.Select(static it => it.Name)];

    /// <summary>The ALPN name of a connection kind. The two TLS kinds have none.</summary>
    internal static SslApplicationProtocol GetName(ConnectionKind kind) => Known.First(it => it.Kind == kind).Name;

    /// <summary>The kind that a client has chosen; null if it has chosen none.</summary>
    internal static ConnectionKind? FindKind(SslApplicationProtocol chosen)
    {
        foreach (var (name, kind) in Known)
        {
            if (name == chosen)
            {
                return kind;
            }
        }

        return null;
    }
}
