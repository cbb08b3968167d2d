using Praetor.Configuration.Build;

namespace Praetor.Configuration;

/// <summary>How the agent joins other members, and how long it remembers failed ones.</summary>
public sealed partial record JoinConfig
{
    public static JoinConfig Default { get; } = new(ConfigReader.Defaults);
}
