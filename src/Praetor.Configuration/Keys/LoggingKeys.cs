using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys for the log level and the log destinations.</summary>
internal static class LoggingKeys
{
    private static readonly KeyGroup Keys = new();

    [Setting<LoggingConfig>]
    public static readonly ConfigKey<string> Level = Keys.Text(
            "log_level",
            "INFO",
            "The lowest level that the agent logs: TRACE, DEBUG, INFO, WARN or ERROR."
        )
        .Flag("log-level")
        .Reloads()
        .InDev("DEBUG")
        .Explain("An empty value is an error.")
        .HasEffect();

    [Setting<LoggingConfig>]
    public static readonly ConfigKey<bool> Json = Keys.Bool("log_json", false, "Writes each log line as a JSON object.")
        .Flag("log-json")
        .HasEffect();

    [Setting<LoggingConfig>]
    public static readonly ConfigKey<string> File = Keys.Text(
            "log_file",
            "",
            "Also writes the log to this file. A path that ends with a slash names a directory for the log files."
        )
        .Flag("log-file")
        .HasEffect();

    [Setting<LoggingConfig>]
    public static readonly ConfigKey<long> RotateBytes = Keys.Long(
            "log_rotate_bytes",
            0,
            "The size in bytes at which the log file is rotated. 0 means no limit."
        )
        .Flag("log-rotate-bytes")
        .HasEffect();

    [Setting<LoggingConfig>]
    public static readonly ConfigKey<GoDuration> RotateDuration = Keys.Duration(
            "log_rotate_duration",
            "24h",
            "The age at which the log file is rotated."
        )
        .Flag("log-rotate-duration")
        .DefaultsUnlessPositive()
        .HasEffect();

    [Setting<LoggingConfig>]
    public static readonly ConfigKey<int> RotateMaxFiles = Keys.Integer(
            "log_rotate_max_files",
            0,
            "The number of rotated log files to keep. 0 keeps all files, and -1 keeps none."
        )
        .Flag("log-rotate-max-files")
        .HasEffect();

    [Setting<LoggingConfig>]
    public static readonly ConfigKey<bool> EnableSyslog = Keys.Bool(
            "enable_syslog",
            false,
            "Also sends the log to syslog."
        )
        .Flag("syslog")
        .HasEffect();

    [Setting<LoggingConfig>]
    public static readonly ConfigKey<string> SyslogFacility = Keys.Text(
            "syslog_facility",
            "LOCAL0",
            "The syslog facility of the log messages."
        )
        .Explain("With `enable_syslog`, an empty value is an error.")
        .HasEffect();

    public static KeyGroup Group => Keys;
}
