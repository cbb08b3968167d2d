using Microsoft.Extensions.Logging;

namespace Praetor.Foundation.Logging;

/// <summary>Consul's names of log levels.</summary>
public static class LogLevels
{
    /// <summary>The names as error texts list them.</summary>
    public const string Names = "TRACE DEBUG INFO WARN ERR ERROR";

    /// <summary>Returns the level with this name, ignoring case, or null.</summary>
    public static LogLevel? Find(string name) =>
        name.ToUpperInvariant() switch
        {
            "TRACE" => LogLevel.Trace,
            "DEBUG" => LogLevel.Debug,
            "INFO" => LogLevel.Information,
            "WARN" => LogLevel.Warning,
            "ERR" or "ERROR" => LogLevel.Error,
            _ => null,
        };
}
