using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;

namespace Praetor.Configuration;

/// <summary>Timeouts and modes of the internal protocols.</summary>
public sealed partial record PerformanceConfig
{
    public static PerformanceConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>Whether a server limits its xDS streams to its share of the proxies.</summary>
    public required bool BalancesXdsStreams { get; init; }

    internal static PerformanceConfig Read(ConfigReader read) =>
        new(read)
        {
            BalancesXdsStreams =
                read.Get(PerformanceKeys.XdsLoadBalancing) && read.Get(PerformanceKeys.XdsLoadBalancingInPerformance),
        };
}
