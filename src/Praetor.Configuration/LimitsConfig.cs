using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;

namespace Praetor.Configuration;

/// <summary>Limits of connections, requests and sizes.</summary>
public sealed record LimitsConfig
{
    private static readonly GoDuration SessionTtlMinDefault = GoDuration.FromSeconds(10);

    /// <summary>What applies when nothing is configured.</summary>
    public static LimitsConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>Most HTTP connections from one address.</summary>
    public required int HttpMaxConnectionsPerClient { get; init; }

    /// <summary>How long a TLS handshake of an HTTPS client may take.</summary>
    public required GoDuration HttpsHandshakeTimeout { get; init; }

    /// <summary>How long a connection to the server port may take for its first byte and for a TLS handshake.</summary>
    public required GoDuration RpcHandshakeTimeout { get; init; }

    /// <summary>How long another server may take to answer, beside the time that a blocking query waits.</summary>
    public required GoDuration RpcClientTimeout { get; init; }

    /// <summary>Most connections to the server port from one address.</summary>
    public required int RpcMaxConnectionsPerClient { get; init; }

    /// <summary>Most connections to each gRPC port from one address. All sidecars of a machine have the same.</summary>
    public required int GrpcMaxConnectionsPerClient { get; init; }

    /// <summary>How many updates a second all proxies together get; 0 or less for no limit.</summary>
    public required double XdsUpdatesPerSecond { get; init; }

    /// <summary>Whether the rates below count: disabled, permissive or enforcing.</summary>
    public required string RequestMode { get; init; }

    /// <summary>Reads a second that a server takes; less than 0 for no limit.</summary>
    public required double RequestReadRate { get; init; }

    /// <summary>Writes a second that a server takes; less than 0 for no limit.</summary>
    public required double RequestWriteRate { get; init; }

    /// <summary>RPCs a second that a client agent sends; less than 0 or infinite for no limit.</summary>
    public required double RpcRate { get; init; }

    /// <summary>How many RPCs a client agent may send in a burst.</summary>
    public required int RpcMaxBurst { get; init; }

    /// <summary>Most bytes in a value.</summary>
    public required ulong KvMaxValueSize { get; init; }

    /// <summary>Most bytes in a transaction.</summary>
    public required ulong TxnMaxRequestLength { get; init; }

    /// <summary>How long a request may wait in the fair queue.</summary>
    public required GoDuration QueueTimeout { get; init; }

    /// <summary>The quota of a server's state in bytes; 0 for the default, and negative for no quota.</summary>
    public required long StateBytesMax { get; init; }

    /// <summary>Least TTL of a session.</summary>
    public required GoDuration SessionTtlMin { get; init; }

    /// <summary>How often a reply in the agent's cache may be fetched.</summary>
    public required CacheSettings Cache { get; init; }

    internal static LimitsConfig Read(ConfigReader read) =>
        new()
        {
            HttpMaxConnectionsPerClient = read.Get(LimitKeys.HttpMaxConnectionsPerClient),
            HttpsHandshakeTimeout = read.Get(LimitKeys.HttpsHandshakeTimeout),
            RpcHandshakeTimeout = read.Get(LimitKeys.RpcHandshakeTimeout),
            RpcClientTimeout = read.Get(LimitKeys.RpcClientTimeout),
            RpcMaxConnectionsPerClient = read.Get(LimitKeys.RpcMaxConnectionsPerClient),
            GrpcMaxConnectionsPerClient = read.Get(LimitKeys.GrpcMaxConnectionsPerClient),
            XdsUpdatesPerSecond = read.IsSet(LimitKeys.XdsUpdateMaxPerSecond)
                ? read.Get(LimitKeys.XdsUpdateMaxPerSecond)
                : 0,
            RequestMode = read.Get(LimitKeys.RequestMode),
            RequestReadRate = read.Get(LimitKeys.RequestReadRate),
            RequestWriteRate = read.Get(LimitKeys.RequestWriteRate),
            RpcRate = read.Get(LimitKeys.RpcRate),
            RpcMaxBurst = read.Get(LimitKeys.RpcMaxBurst),
            KvMaxValueSize = read.Get(LimitKeys.KvMaxValueSize),
            TxnMaxRequestLength = read.Get(LimitKeys.TxnMaxRequestLength),
            QueueTimeout = read.Get(LimitKeys.QueueTimeout),
            StateBytesMax = (long)read.Get(LimitKeys.StateSizeMax) << 20,
            Cache = new CacheSettings(
                read.Get(LimitKeys.CacheEntryFetchRate),
                read.Get(LimitKeys.CacheEntryFetchMaxBurst)
            ),
            SessionTtlMin = read.Get(LimitKeys.SessionTtlMin) is { Nanoseconds: > 0 } least
                ? least
                : SessionTtlMinDefault,
        };
}
