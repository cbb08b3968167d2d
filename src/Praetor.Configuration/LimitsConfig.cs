using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;

namespace Praetor.Configuration;

/// <summary>Limits of connections, requests and sizes.</summary>
public sealed partial record LimitsConfig
{
    private static readonly GoDuration SessionTtlMinDefault = GoDuration.FromSeconds(10);

    public static LimitsConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>The rate limit for all proxies together. 0 or less means no limit.</summary>
    public required double XdsUpdatesPerSecond { get; init; }

    /// <summary>The quota of a server's state in bytes; 0 for the default, and negative for no quota.</summary>
    public required long StateBytesMax { get; init; }

    /// <summary>The shortest TTL that a session may have.</summary>
    public required GoDuration SessionTtlMin { get; init; }

    /// <summary>How often a reply in the agent's cache may be fetched.</summary>
    public required CacheSettings Cache { get; init; }

    internal static LimitsConfig Read(ConfigReader read) =>
        new(read)
        {
            XdsUpdatesPerSecond = read.IsSet(LimitKeys.XdsUpdateMaxPerSecond)
                ? read.Get(LimitKeys.XdsUpdateMaxPerSecond)
                : 0,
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
