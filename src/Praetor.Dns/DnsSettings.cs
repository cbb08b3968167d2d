using System.Net;

namespace Praetor.Dns;

/// <summary>The settings of the DNS server, taken from the agent's configuration.</summary>
public sealed record DnsSettings
{
    /// <summary>The domain to serve, with or without a trailing dot.</summary>
    public required string Domain { get; init; }

    /// <summary>A second zone with the same content; empty for none.</summary>
    public string AltDomain { get; init; } = "";

    /// <summary>Where names without a datacenter are looked up.</summary>
    public required string Datacenter { get; init; }

    /// <summary>The agent's node name. Prepared queries can sort by the distance from this node.</summary>
    public string NodeName { get; init; } = "";

    /// <summary>
    /// Whether answers about other datacenters have the addresses that are tagged for the WAN
    /// (<c>translate_wan_addrs</c>).
    /// </summary>
    public bool TranslateWanAddresses { get; init; }

    /// <summary>Whether the agent advertises an IPv6 address. A virtual IP then has an A and an AAAA record.</summary>
    public bool IsIPv6Node { get; init; }

    /// <summary>The secret of the ACL token for lookups. Empty selects the anonymous token.</summary>
    public string Token { get; init; } = "";

    /// <summary>Whether any server may answer, not only the leader.</summary>
    public bool AllowStale { get; init; } = true;

    /// <summary>If a server's data is older than this, the lookup is repeated on the leader.</summary>
    public TimeSpan StaleMax { get; init; } = TimeSpan.FromHours(87600);

    /// <summary>Whether instances with a warning are left out, as those that are critical always are.</summary>
    public bool OnlyPassing { get; init; }

    /// <summary>The TTL of node records, in seconds.</summary>
    public uint NodeTtl { get; init; }

    /// <summary>TTLs in seconds, by service name, <c>prefix*</c> or <c>*</c>. Other services have a TTL of 0.</summary>
    public IReadOnlyDictionary<string, uint> ServiceTtl { get; init; } = new SortedList<string, uint>();

    /// <summary>Whether the TC flag is set when records are omitted from a response.</summary>
    public bool EnableTruncate { get; init; }

    /// <summary>Whether names are written in full.</summary>
    public bool DisableCompression { get; init; }

    /// <summary>The maximum number of answer records in a 512-byte UDP response. It is clamped to 1 to 8.</summary>
    public int UdpAnswerLimit { get; init; } = 3;

    /// <summary>The maximum number of A and AAAA answer records for a service, or 0 for no limit.</summary>
    public int ARecordLimit { get; init; }

    /// <summary>Whether a node's meta data goes with its address, as TXT records.</summary>
    public bool NodeMetaTxt { get; init; } = true;

    /// <summary>
    /// The upstream DNS servers for names outside our zones. If there are none, such queries get REFUSED.
    /// </summary>
    public IReadOnlyList<EndPoint> Recursors { get; init; } = [];

    /// <summary>Whether each query tries the recursors in random order instead of the configured order.</summary>
    public bool ShuffleRecursors { get; init; }

    /// <summary>How long to wait for each recursor.</summary>
    public TimeSpan RecursorTimeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>The refresh field of the SOA record, in seconds.</summary>
    public uint SoaRefresh { get; init; } = 3600;

    /// <summary>The retry field of the SOA record, in seconds.</summary>
    public uint SoaRetry { get; init; } = 600;

    /// <summary>The expire field of the SOA record, in seconds.</summary>
    public uint SoaExpire { get; init; } = 86400;

    /// <summary>The minimum field and TTL of the SOA record, in seconds. It limits negative caching.</summary>
    public uint SoaMinTtl { get; init; }
}
