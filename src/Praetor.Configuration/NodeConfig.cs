using Praetor.Configuration.Build;

namespace Praetor.Configuration;

/// <summary>The identity of the node, and the mode in which the agent runs.</summary>
public sealed partial record NodeConfig
{
    public static NodeConfig Default { get; } = new(ConfigReader.Defaults);
}
