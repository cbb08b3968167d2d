using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;

namespace Praetor.Configuration;

/// <summary>The settings of the DNS server.</summary>
public sealed record DnsConfig
{
    public static DnsConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>Whether any server, not only the leader, may provide the data.</summary>
    public required bool AllowStale { get; init; }

    /// <summary>
    /// Whether the health of services and the results of prepared queries are read from the agent's cache.
    /// </summary>
    public required bool UseCache { get; init; }

    /// <summary>How old the result of a prepared query from the cache may be; 0 for any age.</summary>
    public required GoDuration CacheMaxAge { get; init; }

    /// <summary>How stale the data in a response may be.</summary>
    public required GoDuration MaxStale { get; init; }

    /// <summary>The TTL of node records.</summary>
    public required GoDuration NodeTtl { get; init; }

    /// <summary>
    /// The TTL of service records. Each key is a service name, a prefix followed by <c>*</c>, or <c>*</c>.
    /// </summary>
    public required IReadOnlyDictionary<string, string> ServiceTtl { get; init; }

    /// <summary>Leave out instances with a warning.</summary>
    public required bool OnlyPassing { get; init; }

    /// <summary>Set the truncation bit where records are left out.</summary>
    public required bool EnableTruncate { get; init; }

    /// <summary>Do not compress names.</summary>
    public required bool DisableCompression { get; init; }

    /// <summary>The maximum number of records in a UDP response without EDNS.</summary>
    public required int UdpAnswerLimit { get; init; }

    /// <summary>The maximum number of A or AAAA records in a response. 0 means no limit.</summary>
    public required int ARecordLimit { get; init; }

    /// <summary>Order in which recursors are queried: sequential or random.</summary>
    public required string RecursorStrategy { get; init; }

    /// <summary>How long a recursor may take.</summary>
    public required GoDuration RecursorTimeout { get; init; }

    /// <summary>Add node meta as TXT records.</summary>
    public required bool NodeMetaTxt { get; init; }

    /// <summary>The refresh field of the SOA record, in seconds.</summary>
    public required int SoaRefresh { get; init; }

    /// <summary>The retry field of the SOA record, in seconds.</summary>
    public required int SoaRetry { get; init; }

    /// <summary>The expire field of the SOA record, in seconds.</summary>
    public required int SoaExpire { get; init; }

    /// <summary>The minimum field of the SOA record: how many seconds resolvers cache a negative response.</summary>
    public required int SoaMinTtl { get; init; }

    /// <summary>The DNS servers for names outside of the agent's domains.</summary>
    public required IReadOnlyList<string> Recursors { get; init; }

    internal static DnsConfig Read(ConfigReader read) =>
        new()
        {
            AllowStale = read.Get(DnsKeys.AllowStale),
            UseCache = read.Get(DnsKeys.UseCache),
            CacheMaxAge = read.Get(DnsKeys.CacheMaxAge),
            MaxStale = read.Get(DnsKeys.MaxStale),
            NodeTtl = read.Get(DnsKeys.NodeTtl),
            ServiceTtl = read.Get(DnsKeys.ServiceTtl),
            OnlyPassing = read.Get(DnsKeys.OnlyPassing),
            EnableTruncate = read.Get(DnsKeys.EnableTruncate),
            DisableCompression = read.Get(DnsKeys.DisableCompression),
            UdpAnswerLimit = read.Get(DnsKeys.UdpAnswerLimit),
            ARecordLimit = read.Get(DnsKeys.ARecordLimit),
            RecursorStrategy = read.Get(DnsKeys.RecursorStrategy),
            RecursorTimeout = read.Get(DnsKeys.RecursorTimeout),
            NodeMetaTxt = read.Get(DnsKeys.NodeMetaTxt),
            SoaRefresh = read.Get(DnsKeys.SoaRefresh),
            SoaRetry = read.Get(DnsKeys.SoaRetry),
            SoaExpire = read.Get(DnsKeys.SoaExpire),
            SoaMinTtl = read.Get(DnsKeys.SoaMinTtl),
            Recursors =
            [
                .. read.Get(DnsKeys.Recursors)
                    .SelectMany(static it => it.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)),
            ],
        };
}
