using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>dns_config</c>, and the recursors.</summary>
internal static class DnsKeys
{
    private static readonly KeyGroup Keys = new();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<bool> AllowStale = Keys.Bool(
            "dns_config.allow_stale",
            true,
            "Allows any server, not only the leader, to provide the data for DNS responses. The data can then be "
                + "stale, up to dns_config.max_stale."
        )
        .Reloads()
        .HasEffect();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<GoDuration> MaxStale = Keys.Duration(
            "dns_config.max_stale",
            "87600h",
            "Limits how stale the data in a DNS response may be when dns_config.allow_stale is true. If the "
                + "server that responded has been behind the leader or out of contact with it for longer than this "
                + "duration, the agent repeats the lookup at the leader. The default is ten years, which in effect "
                + "means no limit."
        )
        .Reloads()
        .AtZero("tolerates no staleness")
        .HasEffect();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<GoDuration> NodeTtl = Keys.Duration(
            "dns_config.node_ttl",
            "0s",
            "The time to live (TTL) of DNS records for nodes. With 0s, resolvers do not cache the records."
        )
        .Reloads()
        .HasEffect();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<IReadOnlyDictionary<string, string>> ServiceTtl = Keys.Map(
            "dns_config.service_ttl",
            "The time to live (TTL) of DNS records for services. Each key is a service name, a prefix followed "
                + "by *, or * alone. Each value is a duration, such as 10s."
        )
        .Reloads()
        .HasEffect();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<bool> OnlyPassing = Keys.Bool(
            "dns_config.only_passing",
            false,
            "Also omits instances with the status warning from DNS responses. Critical instances are always omitted."
        )
        .Reloads()
        .HasEffect();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<bool> EnableTruncate = Keys.Bool(
            "dns_config.enable_truncate",
            false,
            "Sets the truncated (TC) flag on a UDP response that omits records, so that the client can retry over TCP."
        )
        .Reloads()
        .HasEffect();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<bool> DisableCompression = Keys.Bool(
            "dns_config.disable_compression",
            false,
            "Disables name compression in DNS responses."
        )
        .Reloads()
        .HasEffect();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<int> UdpAnswerLimit = Keys.Integer(
            "dns_config.udp_answer_limit",
            3,
            "The maximum number of records in a UDP response to a query without EDNS."
        )
        .Reloads()
        .Explain("The minimum is 0, which counts as 1. A value above 8 counts as 8.")
        .HasEffect();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<int> ARecordLimit = Keys.Integer(
            "dns_config.a_record_limit",
            0,
            "The maximum number of A or AAAA records in a DNS response. 0 means no limit."
        )
        .Reloads()
        .Explain("The minimum is 0.")
        .HasEffect();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<string> RecursorStrategy = Keys.Text(
            "dns_config.recursor_strategy",
            "sequential",
            "The order in which the agent tries the recursors: sequential or random."
        )
        .Reloads()
        .DefaultsIfEmpty()
        .HasEffect();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<GoDuration> RecursorTimeout = Keys.Duration(
            "dns_config.recursor_timeout",
            "2s",
            "How long the agent waits for a response from each recursor."
        )
        .Reloads()
        .DefaultsUnlessPositive()
        .SetsTimer()
        .HasEffect();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<bool> NodeMetaTxt = Keys.Bool(
            "dns_config.enable_additional_node_meta_txt",
            true,
            "Adds node metadata as TXT records to the additional section of DNS responses."
        )
        .Reloads()
        .HasEffect();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<int> SoaRefresh = Keys.Integer(
            "dns_config.soa.refresh",
            3600,
            "The refresh field of the SOA record, in seconds."
        )
        .Reloads()
        .Explain("The minimum is 0.")
        .HasEffect();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<int> SoaRetry = Keys.Integer(
            "dns_config.soa.retry",
            600,
            "The retry field of the SOA record, in seconds."
        )
        .Reloads()
        .Explain("The minimum is 0.")
        .HasEffect();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<int> SoaExpire = Keys.Integer(
            "dns_config.soa.expire",
            86400,
            "The expire field of the SOA record, in seconds."
        )
        .Reloads()
        .Explain("The minimum is 0.")
        .HasEffect();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<int> SoaMinTtl = Keys.Integer(
            "dns_config.soa.min_ttl",
            0,
            "The minimum field of the SOA record, in seconds. It determines how long resolvers cache the fact "
                + "that a name does not exist."
        )
        .Reloads()
        .Explain("The minimum is 0.")
        .HasEffect();

    /// <remarks>The cache serves the health of services and the results of prepared queries.</remarks>
    [Setting<DnsConfig>]
    public static readonly ConfigKey<bool> UseCache = Keys.Bool(
            "dns_config.use_cache",
            false,
            "Resolves DNS queries from the agent's cache, instead of querying a server each time."
        )
        .Reloads()
        .HasEffect();

    [Setting<DnsConfig>]
    public static readonly ConfigKey<GoDuration> CacheMaxAge = Keys.Duration(
            "dns_config.cache_max_age",
            "0s",
            "The maximum age of the cached results of prepared queries when dns_config.use_cache is true."
        )
        .Reloads()
        .AtZero("means no limit")
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<string>> Recursors = Keys.List(
            "recursors",
            "The upstream DNS servers to which the agent forwards queries for names outside domain and alt_domain."
        )
        .Flag("recursor")
        .Template()
        .Reloads()
        .HasEffect();

    public static readonly ConfigKey<bool> PreferNamespace = Keys.Bool(
            "dns_config.prefer_namespace",
            false,
            "Ignored. This is a feature of Consul Enterprise."
        )
        .Enterprise();

    public static KeyGroup Group => Keys;
}
