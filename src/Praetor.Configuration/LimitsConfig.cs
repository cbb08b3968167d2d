using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;

namespace Praetor.Configuration;

/// <summary>Limits of connections, requests and sizes.</summary>
public sealed record LimitsConfig
{
    private static readonly GoDuration SessionTtlMinDefault = GoDuration.FromSeconds(10);

    public static LimitsConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>The maximum number of HTTP connections from one address.</summary>
    public required int HttpMaxConnectionsPerClient { get; init; }

    /// <summary>How long a TLS handshake of an HTTPS client may take.</summary>
    public required GoDuration HttpsHandshakeTimeout { get; init; }

    /// <summary>How long a connection to the server port may take for its first byte and for a TLS handshake.</summary>
    public required GoDuration RpcHandshakeTimeout { get; init; }

    /// <summary>The timeout of an RPC to a server, not counting the wait of a blocking query.</summary>
    public required GoDuration RpcClientTimeout { get; init; }

    /// <summary>The maximum number of connections to the server port from one address.</summary>
    public required int RpcMaxConnectionsPerClient { get; init; }

    /// <summary>
    /// The maximum number of connections to each gRPC port from one address. All sidecars on a host share an address.
    /// </summary>
    public required int GrpcMaxConnectionsPerClient { get; init; }

    /// <summary>The rate limit for all proxies together. 0 or less means no limit.</summary>
    public required double XdsUpdatesPerSecond { get; init; }

    /// <summary>How the read and write rates apply: disabled, permissive or enforcing.</summary>
    public required string RequestMode { get; init; }

    /// <summary>The reads per second that a server accepts. A negative value means no limit.</summary>
    public required double RequestReadRate { get; init; }

    /// <summary>The writes per second that a server accepts. A negative value means no limit.</summary>
    public required double RequestWriteRate { get; init; }

    /// <summary>
    /// The RPCs per second that a client agent may send. A negative or infinite value means no limit.
    /// </summary>
    public required double RpcRate { get; init; }

    /// <summary>How many RPCs a client agent may send in a burst.</summary>
    public required int RpcMaxBurst { get; init; }

    /// <summary>The maximum size of a KV value, in bytes.</summary>
    public required ulong KvMaxValueSize { get; init; }

    /// <summary>The maximum size of a transaction's request body, in bytes.</summary>
    public required ulong TxnMaxRequestLength { get; init; }

    /// <summary>How long a request may wait in the fair queue.</summary>
    public required GoDuration QueueTimeout { get; init; }

    /// <summary>The quota of a server's state in bytes; 0 for the default, and negative for no quota.</summary>
    public required long StateBytesMax { get; init; }

    /// <summary>The shortest TTL that a session may have.</summary>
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
