using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;

namespace Praetor.Configuration;

/// <summary>Fixed settings that only tests can change.</summary>
public sealed record InternalConfig
{
    public static InternalConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>The target number of coordinate updates per second in a datacenter.</summary>
    public required double CoordinateRateTarget { get; init; }

    /// <summary>The minimum time between an agent's coordinate updates.</summary>
    public required GoDuration CoordinateIntervalMin { get; init; }

    /// <summary>The number of coordinates in one Raft write.</summary>
    public required int CoordinateBatchSize { get; init; }

    /// <summary>The maximum number of batches in one update period.</summary>
    public required int CoordinateMaxBatches { get; init; }

    /// <summary>The time between Raft writes of coordinates.</summary>
    public required GoDuration CoordinatePeriod { get; init; }

    internal static InternalConfig Read(ConfigReader read) =>
        new()
        {
            CoordinateRateTarget = read.Get(InternalKeys.CoordinateRateTarget),
            CoordinateIntervalMin = read.Get(InternalKeys.CoordinateIntervalMin),
            CoordinateBatchSize = read.Get(InternalKeys.CoordinateBatchSize),
            CoordinateMaxBatches = read.Get(InternalKeys.CoordinateMaxBatches),
            CoordinatePeriod = read.Get(InternalKeys.CoordinatePeriod),
        };
}
