using Praetor.Configuration;
using Praetor.Model.Protos;

namespace Praetor.Composition;

/// <summary>Where a running agent gets its configuration from again.</summary>
/// <param name="Paths">Its files and folders.</param>
/// <param name="Load">
/// Reads it again, from the same files and flags as at the start, and with what the servers have given.
/// </param>
/// <param name="Applied">Called with the new configuration after it has taken effect.</param>
internal sealed record ConfigSource(
    IReadOnlyList<string> Paths,
    Func<AutoConfigValues?, ConfigOutcome> Load,
    Action<AgentConfig> Applied
);
