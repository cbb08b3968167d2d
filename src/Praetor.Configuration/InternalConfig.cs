using Praetor.Configuration.Build;

namespace Praetor.Configuration;

/// <summary>Fixed settings that only tests can change.</summary>
public sealed partial record InternalConfig
{
    public static InternalConfig Default { get; } = new(ConfigReader.Defaults);
}
