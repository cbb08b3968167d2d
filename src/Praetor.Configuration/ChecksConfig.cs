using Praetor.Configuration.Build;

namespace Praetor.Configuration;

/// <summary>The settings that apply to all health checks.</summary>
public sealed partial record ChecksConfig
{
    public static ChecksConfig Default { get; } = new(ConfigReader.Defaults);
}
