using Praetor.Configuration.Schema;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>limits</c>, cache and xDS rates.</summary>
internal static class LimitKeys
{
    private static readonly KeyGroup Keys = new();

    [Setting<LimitsConfig>]
    public static readonly ConfigKey<int> HttpMaxConnectionsPerClient = Keys.Integer(
            "limits.http_max_conns_per_client",
            200,
            "The maximum number of concurrent HTTP connections from one IP address."
        )
        .Reloads()
        .AtZero("means no limit")
        .HasEffect();

    [Setting<LimitsConfig>]
    public static readonly ConfigKey<GoDuration> HttpsHandshakeTimeout = Keys.Duration(
            "limits.https_handshake_timeout",
            "5s",
            "How long a client of the HTTPS API may take for the TLS handshake."
        )
        .DefaultsUnlessPositive()
        .SetsTimer()
        .HasEffect();

    [Setting<LimitsConfig>]
    public static readonly ConfigKey<GoDuration> RpcHandshakeTimeout = Keys.Duration(
            "limits.rpc_handshake_timeout",
            "5s",
            "How long a connection to the server port may take for its first byte and for a TLS handshake."
        )
        .ServerOnly()
        .DefaultsUnlessPositive()
        .SetsTimer()
        .HasEffect();

    /// <remarks>The wait of a blocking query does not count toward the timeout.</remarks>
    [Setting<LimitsConfig>]
    public static readonly ConfigKey<GoDuration> RpcClientTimeout = Keys.Duration(
            "limits.rpc_client_timeout",
            "60s",
            "The timeout of an RPC to a server, except for blocking queries."
        )
        .Reloads()
        .WaitsLongestUnlessPositive()
        .SetsTimer()
        .HasEffect();

    [Setting<LimitsConfig>]
    public static readonly ConfigKey<int> RpcMaxConnectionsPerClient = Keys.Integer(
            "limits.rpc_max_conns_per_client",
            100,
            "The maximum number of concurrent RPC connections from one IP address."
        )
        .Reloads()
        .ServerOnly()
        .AtZero("means no limit")
        .HasEffect();

    /// <remarks>Every negative or infinite value means no limit.</remarks>
    [Setting<LimitsConfig>]
    public static readonly ConfigKey<double> RpcRate = Keys.Fraction(
            "limits.rpc_rate",
            double.PositiveInfinity,
            "The maximum number of RPCs per second that a client agent sends to the servers. -1 means no limit."
        )
        .Reloads()
        .ClientOnly()
        .Explain("0 allows only the first burst.")
        .HasEffect();

    [Setting<LimitsConfig>]
    public static readonly ConfigKey<int> RpcMaxBurst = Keys.Integer(
            "limits.rpc_max_burst",
            1000,
            "How many RPCs a client agent may send in a burst."
        )
        .Reloads()
        .ClientOnly()
        .DefaultsUnlessPositive()
        .HasEffect();

    [Setting<LimitsConfig>]
    public static readonly ConfigKey<string> RequestMode = Keys.Text(
            "limits.request_limits.mode",
            "disabled",
            "How a server applies read_rate and write_rate: disabled, permissive (reports excess requests but "
                + "serves them) or enforcing (rejects them)."
        )
        .Reloads()
        .ServerOnly()
        .DefaultsIfEmpty()
        .HasEffect();

    /// <remarks>Every negative value means no limit.</remarks>
    [Setting<LimitsConfig>]
    public static readonly ConfigKey<double> RequestReadRate = Keys.Fraction(
            "limits.request_limits.read_rate",
            -1,
            "The maximum number of read requests per second that a server accepts. -1 means no limit."
        )
        .Reloads()
        .ServerOnly()
        .Explain("With 0, every request exceeds the limit.")
        .HasEffect();

    /// <remarks>Every negative value means no limit.</remarks>
    [Setting<LimitsConfig>]
    public static readonly ConfigKey<double> RequestWriteRate = Keys.Fraction(
            "limits.request_limits.write_rate",
            -1,
            "The maximum number of write requests per second that a server accepts. -1 means no limit."
        )
        .Reloads()
        .ServerOnly()
        .Explain("With 0, every request exceeds the limit.")
        .HasEffect();

    [Setting<LimitsConfig>]
    public static readonly ConfigKey<ulong> KvMaxValueSize = Keys.Unsigned(
            "limits.kv_max_value_size",
            SizeLimits.Requests.KvValueBytes,
            "The maximum size of a KV entry's value, in bytes."
        )
        .Explain("0 allows only empty values.")
        .HasEffect();

    [Setting<LimitsConfig>]
    public static readonly ConfigKey<ulong> TxnMaxRequestLength = Keys.Unsigned(
            "limits.txn_max_req_len",
            SizeLimits.Requests.TxnBodyBytes,
            "The maximum size of a transaction's request body, in bytes."
        )
        .Explain("A value below `limits.kv_max_value_size`, such as 0, counts as that size.")
        .HasEffect();

    [Setting<LimitsConfig>]
    public static readonly ConfigKey<GoDuration> QueueTimeout = Keys.Duration(
            "limits.queue_timeout",
            "10s",
            "How long a request may wait for a processor or for memory at an overloaded agent. After that time the agent responds with status 429, or with 500 to a request that may keep a lock. The value must be positive. Consul does not have this setting."
        )
        .Reloads()
        .HasEffect();

    public static readonly ConfigKey<int> StateSizeMax = Keys.Integer(
            "limits.state_max_size_mb",
            0,
            "The quota of the replicated state, in MiB. The leader rejects writes that would exceed it. With 0, the quota is 40% of the heap limit of the voter with the least memory. A negative value switches the quota off. Consul does not have this setting."
        )
        .Reloads()
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<double> CacheEntryFetchRate = Keys.Fraction(
            "cache.entry_fetch_rate",
            double.PositiveInfinity,
            "The maximum number of times per second that the agent refreshes one cache entry."
        )
        .Reloads()
        .AtZero("means no limit")
        .HasEffect();

    public static readonly ConfigKey<int> CacheEntryFetchMaxBurst = Keys.Integer(
            "cache.entry_fetch_max_burst",
            2,
            "The number of refreshes of one cache entry that may exceed cache.entry_fetch_rate in a burst."
        )
        .Reloads()
        .StartsAt(1)
        .HasEffect();

    /// <remarks>All sidecars on a host share an address.</remarks>
    [Setting<LimitsConfig>]
    public static readonly ConfigKey<int> GrpcMaxConnectionsPerClient = Keys.Integer(
            "limits.grpc_max_conns_per_client",
            1024,
            "The maximum number of connections from one IP address to each of the ports grpc and grpc_tls. 0 "
                + "means no limit."
        )
        .Reloads()
        .HasEffect();

    public static readonly ConfigKey<double> XdsUpdateMaxPerSecond = Keys.Fraction(
            "xds.update_max_per_second",
            250,
            "How many updates a second all proxies together get. Unlike in Consul, there is no limit unless it is set."
        )
        .Reloads()
        .AtZero("means no limit")
        .HasEffect();

    public static readonly ConfigKey<GoDuration> SessionTtlMin = Keys.Duration(
            "session_ttl_min",
            "0s",
            "The shortest time to live (TTL) that a session may have. 0 means 10s."
        )
        .ServerOnly()
        .HasEffect();

    public static KeyGroup Group => Keys;
}
