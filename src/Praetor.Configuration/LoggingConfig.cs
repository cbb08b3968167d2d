using Praetor.Configuration.Build;

namespace Praetor.Configuration;

/// <summary>The log level and the log destinations.</summary>
public sealed partial record LoggingConfig
{
    public static LoggingConfig Default { get; } = new(ConfigReader.Defaults);
}
