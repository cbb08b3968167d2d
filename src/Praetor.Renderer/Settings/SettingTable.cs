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
        new("source", Text, "", "The file of the template. It is read at the start and at a reload."),
        new("contents", Text, "", "The template itself, instead of a file."),
        new("destination", Text, "", "The file to write."),
        new("create_dest_dirs", SettingKind.Boolean, "true", "Creates the missing folders of the destination."),
        new("perms", Mode, "", "The file's mode. Without it a file keeps its mode, and a new one gets 0644."),
        new("user", Owner, "", "The file's owner, by name or number.") { OldName = "uid" },
        new("group", Owner, "", "The file's group, by name or number.") { OldName = "gid" },
        new("backup", SettingKind.Boolean, "", "Keeps the previous file, with .bak after its name."),
        new("command", Command, "", "Runs after the file has changed."),
        new("command_timeout", Duration, "30s", "After this time the command is killed. With 0 it is not waited for."),
        new("validate_command", Command, "", "Replaces the global setting of this name."),
        new("wait", Wait, "", "Replaces the global setting of this name."),
        new("left_delimiter", Text, "", "Begins an action, instead of the default."),
        new("right_delimiter", Text, "", "Ends an action, instead of the default."),
        new("error_on_missing_key", SettingKind.Boolean, "", "Makes a missing key of a map an error."),
        new("error_fatal", SettingKind.Boolean, "true", "Replaces template_error_fatal."),
        new("function_denylist", List, "", "Functions that fail when they are called; * matches any text.")
        {
            OldName = "function_blacklist",
        },
        new("sandbox_path", Text, "", "The function file reads only below this folder."),
        .. Exec(isSupervised: false),
    ];

    private static Setting[] Process() =>
        [
            new("kill_signal", Signal, "SIGINT", "The signal that ends the process; empty for none.")
            {
                Flags = "kill-signal",
            },
            new(
                "reload_signal",
                Signal,
                "SIGHUP",
                "The signal at which settings and templates are read again; empty for none."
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
                "An answer of a server that lags more is asked of the leader again. With 0 only the leader answers."
            )
            {
                Flags = "max-stale",
            },
            new("block_query_wait", Duration, "60s", "How long a blocking query waits for a change."),
            new(
                "wait",
                Wait,
                "",
                "min[:max]: a change is written when no data has come for min, or after max (four times min by default)."
            )
            {
                Flags = "wait",
            },
            new(
                "template_error_fatal",
                SettingKind.Boolean,
                "true",
                "Whether an error of a template ends the process. Otherwise it is logged, and the old file stays."
            )
            {
                Flags = "template-error-fatal",
            },
            new(
                "err_on_failed_lookup",
                SettingKind.Boolean,
                "",
                "Ends the process if a key is still missing after one blocking query."
            ),
            new("default_delimiters.left", Text, "{{", "Begins an action.") { Flags = "default-left-delimiter" },
            new("default_delimiters.right", Text, "}}", "Ends an action.") { Flags = "default-right-delimiter" },
            new(
                "validate_command",
                Command,
                "",
                "Runs when a file has changed, before the template's command. If it fails, the old file is put back."
            )
            {
                Flags = "validate-command",
            },
            new(
                "render_timeout",
                Duration,
                "1m",
                "An execution of a template that takes longer is an error; 0 for no limit."
            )
            {
                Flags = "render-timeout",
            },
        ];

    private static Setting[] Logging() =>
        [
            new("log_level", Text, "WARN", "TRACE, DEBUG, INFO, WARN or ERR.")
            {
                Flags = "log-level",
                Variables = "CT_LOG CONSUL_TEMPLATE_LOG CONSUL_TEMPLATE_LOG_LEVEL",
            },
            new("log_file.path", Text, "", "A file that gets the log too.") { Flags = "log-file" },
            new("log_file.log_rotate_bytes", Integer, "", "The size at which a new file begins; 0 for no limit.")
            {
                Flags = "log-rotate-bytes",
            },
            new("log_file.log_rotate_duration", Duration, "24h", "The age at which a new file begins.")
            {
                Flags = "log-rotate-duration",
            },
            new("log_file.log_rotate_max_files", Integer, "", "How many old files are kept: 0 for all, -1 for none.")
            {
                Flags = "log-rotate-max-files",
            },
            new(
                "syslog.enabled",
                SettingKind.Boolean,
                "",
                "Sends the log to syslog too. Any other setting of the block turns it on."
            )
            {
                Flags = "syslog",
            },
            new("syslog.facility", Text, "LOCAL0", "The facility of the messages.") { Flags = "syslog-facility" },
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
                    ? "A program that starts when all templates are rendered. The process ends with it."
                    : "Replaces command."
            ),
            new("exec.enabled", SettingKind.Boolean, "true", "With false the command does not run."),
            new(
                "exec.timeout",
                Duration,
                "",
                isSupervised
                    ? "The time within which the program must end; 0 for no limit."
                    : "Replaces command_timeout."
            ),
            new(
                "exec.splay",
                Duration,
                "",
                "The longest random pause before the program is signalled or restarted after a change."
            )
            {
                HasNoEffect = !isSupervised,
            },
            new(
                "exec.reload_signal",
                Signal,
                "",
                "The signal that the program gets after a change. Without this setting the program is restarted; with an empty one nothing happens."
            )
            {
                HasNoEffect = !isSupervised,
            },
            new("exec.kill_signal", Signal, "SIGINT", "Asks the program to end.") { HasNoEffect = !isSupervised },
            new("exec.kill_timeout", Duration, "30s", "The time after that signal at which the program is killed.")
            {
                HasNoEffect = !isSupervised,
            },
            new("exec.env.pristine", SettingKind.Boolean, "", "The command inherits no environment variable."),
            new("exec.env.custom", List, "", "NAME=value: further variables."),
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
            isSupervised && it.Key != "exec.enabled" ? it with { Flags = Setting.FlagOf(it.Key) } : it
        );
    }

    private static Setting[] Deduplication() =>
        [
            new(
                "deduplicate.enabled",
                SettingKind.Boolean,
                "",
                "Of the processes with the same template only one runs its queries. Any other setting of the block turns it on."
            )
            {
                Flags = "dedup",
            },
            new(
                "deduplicate.prefix",
                Text,
                "consul-template/dedup/",
                "Where the locks and the shared answers are in the key-value store."
            ),
            new("deduplicate.ttl", Duration, "15s", "The TTL of a lock's session."),
            new("deduplicate.max_stale", Duration, "2s", "As max_stale, for the shared answers."),
            new("deduplicate.block_query_wait", Duration, "60s", "As block_query_wait, for the shared answers."),
        ];
}
