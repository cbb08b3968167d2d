using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>http_config</c>, and query times.</summary>
internal static class HttpKeys
{
    private static readonly KeyGroup Keys = new();

    [Setting<HttpConfig>]
    public static readonly ConfigKey<IReadOnlyList<string>> BlockEndpoints = Keys.List(
            "http_config.block_endpoints",
            "Path prefixes of the HTTP API for which the agent rejects every request with status 403. The agent also rejects "
                + "requests to Praetor's own endpoints for the same data. For example, /v1/kv also blocks the change stream of keys."
        )
        .HasEffect();

    [Setting<HttpConfig>]
    public static readonly ConfigKey<IReadOnlyDictionary<string, string>> ResponseHeaders = Keys.Map(
            "http_config.response_headers",
            "HTTP headers that the agent adds to every response."
        )
        .KeepsValidHeaders()
        .HasEffect();

    [Setting<HttpConfig>]
    public static readonly ConfigKey<IReadOnlyList<string>> AllowWriteFrom = Keys.List(
            "http_config.allow_write_http_from",
            "The networks, in CIDR notation, from which the agent accepts HTTP write requests. An empty list "
                + "allows all networks."
        )
        .Flag("allow-write-http-from")
        .HasEffect();

    [Setting<HttpConfig>]
    public static readonly ConfigKey<IReadOnlyList<string>> AllowedHosts = Keys.List(
            "http_config.allowed_hosts",
            "The host names, without a port, that clients may send in the Host header. This prevents DNS "
                + "rebinding. IP addresses and localhost are always allowed. With an empty "
                + "list, the agent rejects only "
                + "public DNS names on plain HTTP connections to a loopback address, unless ACLs deny requests "
                + "without a token. Consul does not have this setting."
        )
        .HasEffect();

    [Setting<HttpConfig>]
    public static readonly ConfigKey<bool> UseCache = Keys.Bool(
            "http_config.use_cache",
            true,
            "Allows HTTP requests to use the agent's cache with the ?cached parameter."
        )
        .HasEffect();

    public static readonly ConfigKey<int> MaxHeaderBytes = Keys.Integer(
            "http_config.max_header_bytes",
            0,
            "The maximum size of a request's headers, in bytes. 0 means 1 MiB."
        )
        .CapsAt(256 << 20)
        .HasEffect();

    public static readonly ConfigKey<GoDuration> ReadHeaderTimeout = Keys.Duration(
            "http_config.read_header_timeout",
            "0s",
            "How long a client may take to send the headers of a request. 0 means 30 seconds."
        )
        .HasEffect();

    public static readonly ConfigKey<GoDuration> ReadTimeout = Keys.Duration(
            "http_config.read_timeout",
            "0s",
            "How long a client may take to send the body of a request before the agent closes the connection. "
                + "0 means no limit."
        )
        .HasEffect();

    public static readonly ConfigKey<GoDuration> WriteTimeout = Keys.Duration(
            "http_config.write_timeout",
            "0s",
            "How long a request may take until its response is complete. After that time, the agent closes the "
                + "connection, even for a blocking query or a snapshot. 0 means no limit."
        )
        .HasEffect();

    public static readonly ConfigKey<GoDuration> IdleTimeout = Keys.Duration(
            "http_config.idle_timeout",
            "0s",
            "How long the agent keeps a connection open between two requests. 0 means 130 seconds."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> DisableKvKeyValidation = Keys.Bool(
        "disable_kv_key_validation",
        false,
        "Ignored. Praetor accepts every KV key that Consul 1.16 accepts, as if this setting were true."
    );

    [Setting<HttpConfig>]
    public static readonly ConfigKey<GoDuration> DefaultQueryTime = Keys.Duration(
            "default_query_time",
            "300s",
            "How long a blocking query waits if it has no ?wait."
        )
        .Flag("default-query-time")
        .DefaultsUnlessPositive()
        .SetsTimer()
        .HasEffect();

    [Setting<HttpConfig>]
    public static readonly ConfigKey<GoDuration> MaxQueryTime = Keys.Duration(
            "max_query_time",
            "600s",
            "The upper limit for the ?wait parameter of a blocking query."
        )
        .Flag("max-query-time")
        .DefaultsUnlessPositive()
        .SetsTimer()
        .HasEffect();

    [Setting<HttpConfig>]
    public static readonly ConfigKey<GoDuration> DiscoveryMaxStale = Keys.Duration(
            "discovery_max_stale",
            "0s",
            "A value above 0 turns catalog and health requests that specify no consistency mode into stale "
                + "reads. If the server's last contact with the leader is older than this duration, the agent repeats "
                + "the read at the leader. With 0, the leader serves these requests."
        )
        .HasEffect();

    public static KeyGroup Group => Keys;
}
