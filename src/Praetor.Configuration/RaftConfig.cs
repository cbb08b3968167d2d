using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;

namespace Praetor.Configuration;

/// <summary>The settings of the Raft log and its snapshots.</summary>
public sealed partial record RaftConfig
{
    public static RaftConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>The pause between two comparisons of the servers' logs; null for no comparisons.</summary>
    public required TimeSpan? VerificationInterval { get; init; }

    internal static RaftConfig Read(ConfigReader read) =>
        new(read)
        {
            VerificationInterval = read.Get(RaftKeys.VerificationEnabled)
                ? Bounded(read.Get(RaftKeys.VerificationInterval).ToTimeSpan())
                : null,
        };

    private static TimeSpan Bounded(TimeSpan interval) =>
        interval <= TimeSpan.Zero
            ? TimeSpan.FromMinutes(1)
            : TimeSpan.FromSeconds(Math.Clamp(interval.TotalSeconds, 1, TimeSpan.SecondsPerDay));
}
