using static Praetor.Renderer.Settings.SettingKind;

namespace Praetor.Renderer.Settings;

/// <summary>All settings. docs/reference/template-settings.md is generated from this table.</summary>
internal static class SettingTable
{
    /// <summary>The settings outside of <c>template</c> blocks.</summary>
    public static IReadOnlyList<Setting> Global { get; } =
    [.. Process(), .. Logging(), .. ServerSettingTable.All, .. Exec(isSupervised: true), .. Deduplication()];

    /// <summary>The settings of one <c>template</c> block.</summary>
    public static IReadOnlyList<Setting> OfTemplate { get; } =
    [
        new("source", Text, "", "The template file. It is read at startup and at each reload."),
        new("contents", Text, "", "The template itself, instead of a file."),
        new("destination", Text, "", "The file to write."),
        new(
            "create_dest_dirs",
            SettingKind.Boolean,
            "true",
            "Creates the missing parent directories of the destination."
        ),
        new(
            "perms",
            Mode,
            "",
            "The permissions of the destination file. By default, an existing file keeps its permissions, and a "
                + "new file gets 0644."
        ),
        new("user", Owner, "", "The file's owner, by name or number.") { OldName = "uid" },
        new("group", Owner, "", "The file's group, by name or number.") { OldName = "gid" },
        new("backup", SettingKind.Boolean, "", "Keeps the previous file, with .bak after its name."),
        new("command", Command, "", "The command to run after the destination file has changed."),
        new(
            "command_timeout",
            Duration,
            "30s",
            "The time after which the command is killed. With 0, the process does not wait for the command."
        ),
        new("validate_command", Command, "", "Overrides the global validate_command for this template."),
        new("wait", Wait, "", "Overrides the global wait for this template."),
        new("left_delimiter", Text, "", "The opening delimiter of actions in this template."),
        new("right_delimiter", Text, "", "The closing delimiter of actions in this template."),
        new(
            "error_on_missing_key",
            SettingKind.Boolean,
            "",
            "Reports an error if the template reads a map key that does not exist."
        ),
        new("error_fatal", SettingKind.Boolean, "true", "Overrides template_error_fatal for this template."),
        new(
            "function_denylist",
            List,
            "",
            "The functions that the template may not call. In a name, * matches any text."
        )
        {
            OldName = "function_blacklist",
        },
        new("sandbox_path", Text, "", "Restricts the file function to this directory."),
        .. Exec(isSupervised: false),
    ];

    private static Setting[] Process() =>
        [
            new("kill_signal", Signal, "SIGINT", "The signal that makes the process exit. An empty value disables it.")
            {
                Flags = "kill-signal",
            },
            new(
                "reload_signal",
                Signal,
                "SIGHUP",
                "The signal that reloads the settings and templates. An empty value disables it."
            )
            {
                Flags = "reload-signal",
            },
            new("pid_file", Text, "", "A file that holds the process ID while the process runs.")
            {
                Flags = "pid-file",
            },
            new(
                "max_stale",
                Duration,
                "2s",
                "Limits how stale the data may be. If a server is further behind the leader than this duration, the "
                    + "query is repeated at the leader. With 0, all queries go to the leader."
            )
            {
                Flags = "max-stale",
            },
            new("block_query_wait", Duration, "60s", "How long a blocking query waits for a change."),
            new(
                "wait",
                Wait,
                "",
                "Delays rendering, as min[:max]. A template is rendered when its data has not changed for min, and "
                    + "after max at the latest. The default for max is four times min."
            )
            {
                Flags = "wait",
            },
            new(
                "template_error_fatal",
                SettingKind.Boolean,
                "true",
                "Makes the process exit when a template fails. If it is false, the error is logged and the old file is kept."
            )
            {
                Flags = "template-error-fatal",
            },
            new(
                "err_on_failed_lookup",
                SettingKind.Boolean,
                "",
                "Makes the process exit if a KV entry is still missing after one blocking query."
            ),
            new("default_delimiters.left", Text, "{{", "The opening delimiter of actions in all templates.")
            {
                Flags = "default-left-delimiter",
            },
            new("default_delimiters.right", Text, "}}", "The closing delimiter of actions in all templates.")
            {
                Flags = "default-right-delimiter",
            },
            new(
                "validate_command",
                Command,
                "",
                "A command that validates a changed file before the template's command runs. If the validation "
                    + "fails, the old file is restored."
            )
            {
                Flags = "validate-command",
            },
            new("render_timeout", Duration, "1m", "The timeout for one execution of a template. 0 means no limit.")
            {
                Flags = "render-timeout",
            },
        ];

    private static Setting[] Logging() =>
        [
            new("log_level", Text, "WARN", "The lowest level to log: TRACE, DEBUG, INFO, WARN or ERR.")
            {
                Flags = "log-level",
                Variables = "CT_LOG CONSUL_TEMPLATE_LOG CONSUL_TEMPLATE_LOG_LEVEL",
            },
            new("log_file.path", Text, "", "Also writes the log to this file.") { Flags = "log-file" },
            new(
                "log_file.log_rotate_bytes",
                Integer,
                "",
                "The size in bytes at which the log file is rotated. 0 means no limit."
            )
            {
                Flags = "log-rotate-bytes",
            },
            new("log_file.log_rotate_duration", Duration, "24h", "The age at which the log file is rotated.")
            {
                Flags = "log-rotate-duration",
            },
            new(
                "log_file.log_rotate_max_files",
                Integer,
                "",
                "The number of rotated log files to keep. 0 keeps all files, and -1 keeps none."
            )
            {
                Flags = "log-rotate-max-files",
            },
            new(
                "syslog.enabled",
                SettingKind.Boolean,
                "",
                "Also sends the log to syslog. Any other setting in the same block also enables it."
            )
            {
                Flags = "syslog",
            },
            new("syslog.facility", Text, "LOCAL0", "The syslog facility of the log messages.")
            {
                Flags = "syslog-facility",
            },
            new("syslog.name", Text, "consul-template", "The program's name in the messages.")
            {
                Flags = "syslog-name",
            },
        ];

    /// <param name="isSupervised">Whether it is the child of exec mode, and not a template's command.</param>
    private static IEnumerable<Setting> Exec(bool isSupervised)
    {
        Setting[] settings =
        [
            new(
                "exec.command",
                Command,
                "",
                isSupervised
                    ? "A child program to start when all templates have been rendered. The process exits when the child exits."
                    : "Overrides the template's command setting."
            ),
            new("exec.enabled", SettingKind.Boolean, "true", "Set it to false to stop the command from running."),
            new(
                "exec.timeout",
                Duration,
                "",
                isSupervised
                    ? "The time within which the child program must exit. 0 means no limit."
                    : "Overrides the template's command_timeout setting."
            ),
            new(
                "exec.splay",
                Duration,
                "",
                "The maximum random delay before the child program is signalled or restarted after a change."
            )
            {
                HasNoEffect = !isSupervised,
            },
            new(
                "exec.reload_signal",
                Signal,
                "",
                "The signal to send to the child program after a change. By default, the child is restarted instead. "
                    + "With an empty value, the child is neither signalled nor restarted."
            )
            {
                HasNoEffect = !isSupervised,
            },
            new("exec.kill_signal", Signal, "SIGINT", "The signal that asks the child program to exit.")
            {
                HasNoEffect = !isSupervised,
            },
            new(
                "exec.kill_timeout",
                Duration,
                "30s",
                "How long the child program may take to exit after exec.kill_signal before it is killed."
            )
            {
                HasNoEffect = !isSupervised,
            },
            new("exec.env.pristine", SettingKind.Boolean, "", "The command inherits no environment variable."),
            new("exec.env.custom", List, "", "Additional environment variables for the command, as NAME=value."),
            new("exec.env.allowlist", List, "", "Only variables that match one of these patterns are inherited.")
            {
                OldName = "whitelist",
            },
            new("exec.env.denylist", List, "", "Variables that match one of these patterns are not inherited.")
            {
                OldName = "blacklist",
            },
        ];
        return settings.Select(it =>
            isSupervised && it.Key != "exec.enabled" ? it with { Flags = Setting.ToFlagName(it.Key) } : it
        );
    }

    private static Setting[] Deduplication() =>
        [
            new(
                "deduplicate.enabled",
                SettingKind.Boolean,
                "",
                "Lets processes that have the same template elect one process, which runs the queries and shares the "
                    + "results. Any other setting in the same block also enables it."
            )
            {
                Flags = "dedup",
            },
            new(
                "deduplicate.prefix",
                Text,
                "consul-template/dedup/",
                "The KV prefix under which the locks and the shared results are stored."
            ),
            new("deduplicate.ttl", Duration, "15s", "The TTL of a lock's session. It is kept between 10s and 24h."),
            new("deduplicate.max_stale", Duration, "2s", "Works like max_stale, for reads of the shared results."),
            new(
                "deduplicate.block_query_wait",
                Duration,
                "60s",
                "Works like block_query_wait, for reads of the shared results."
            ),
        ];
}
