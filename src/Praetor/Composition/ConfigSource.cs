using Praetor.Configuration;
using Praetor.Configuration.Sources;
using Praetor.Model.Protos;

namespace Praetor.Composition;

/// <summary>The source from which a running agent reloads its configuration.</summary>
/// <param name="Input">Names the configuration files and directories.</param>
/// <param name="Load">
/// Loads the configuration from the original files and flags, and the values from <c>auto_config</c>.
/// </param>
/// <param name="Applied">Called with the new configuration after it has taken effect.</param>
internal sealed record ConfigSource(
    ConfigInput Input,
    Func<AutoConfigValues?, ConfigOutcome> Load,
    Action<AgentConfig> Applied
);
