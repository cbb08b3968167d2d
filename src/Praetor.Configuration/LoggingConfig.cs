using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;

namespace Praetor.Configuration;

/// <summary>The log level and the log destinations.</summary>
public sealed record LoggingConfig
{
    public static LoggingConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>The lowest level that is logged: TRACE, DEBUG, INFO, WARN or ERROR.</summary>
    public required string Level { get; init; }

    /// <summary>Whether log lines are written as JSON.</summary>
    public required bool Json { get; init; }

    /// <summary>An optional file that also receives the log. A path that ends with a slash names a directory.</summary>
    public required string File { get; init; }

    /// <summary>Size at which a new file begins; 0 for no limit.</summary>
    public required long RotateBytes { get; init; }

    /// <summary>Age at which a new file begins.</summary>
    public required GoDuration RotateDuration { get; init; }

    /// <summary>Old files kept; 0 for all, -1 for none.</summary>
    public required int RotateMaxFiles { get; init; }

    /// <summary>Send logs to syslog too.</summary>
    public required bool EnableSyslog { get; init; }

    public required string SyslogFacility { get; init; }

    internal static LoggingConfig Read(ConfigReader read) =>
        new()
        {
            Level = read.Get(LoggingKeys.Level),
            Json = read.Get(LoggingKeys.Json),
            File = read.Get(LoggingKeys.File),
            RotateBytes = read.Get(LoggingKeys.RotateBytes),
            RotateDuration = read.Get(LoggingKeys.RotateDuration),
            RotateMaxFiles = read.Get(LoggingKeys.RotateMaxFiles),
            EnableSyslog = read.Get(LoggingKeys.EnableSyslog),
            SyslogFacility = read.Get(LoggingKeys.SyslogFacility),
        };
}
