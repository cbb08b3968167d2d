using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;

namespace Praetor.Configuration;

/// <summary>The settings that apply to all health checks.</summary>
public sealed record ChecksConfig
{
    public static ChecksConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>How long the agent may delay sending new output if the check's status has not changed.</summary>
    public required GoDuration UpdateInterval { get; init; }

    /// <summary>How many bytes of output are kept.</summary>
    public required int OutputMaxSize { get; init; }

    /// <summary>Whether the output of checks is discarded instead of stored.</summary>
    public required bool DiscardOutput { get; init; }

    /// <summary>Allow script checks from files and the API.</summary>
    public required bool EnableScripts { get; init; }

    /// <summary>Allow script checks from files.</summary>
    public required bool EnableLocalScripts { get; init; }

    /// <summary>The minimum of <c>deregister_critical_service_after</c>. Not configurable.</summary>
    public required GoDuration DeregisterIntervalMin { get; init; }

    /// <summary>Interval in which critical services are checked for removal; not settable.</summary>
    public required GoDuration ReapInterval { get; init; }

    /// <summary>The time between full anti-entropy syncs. Not configurable.</summary>
    public required GoDuration AntiEntropyInterval { get; init; }

    internal static ChecksConfig Read(ConfigReader read) =>
        new()
        {
            UpdateInterval = read.Get(CheckKeys.UpdateInterval),
            OutputMaxSize = read.Get(CheckKeys.OutputMaxSize),
            DiscardOutput = read.Get(CheckKeys.DiscardOutput),
            EnableScripts = read.Get(CheckKeys.EnableScripts),
            EnableLocalScripts = read.Get(CheckKeys.EnableLocalScripts),
            DeregisterIntervalMin = read.Get(CheckKeys.DeregisterIntervalMin),
            ReapInterval = read.Get(CheckKeys.ReapInterval),
            AntiEntropyInterval = read.Get(CheckKeys.AntiEntropyInterval),
        };
}
