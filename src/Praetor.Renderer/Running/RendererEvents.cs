using Microsoft.Extensions.Logging;
using Praetor.Foundation.Text;
using Praetor.Renderer.Commands;
using Praetor.Renderer.Queries;
using Praetor.Renderer.Settings;

namespace Praetor.Renderer.Running;

/// <summary>
/// The log messages. Each starts with consul-template's component name, which operators' log filters rely on.
/// </summary>
internal static partial class RendererEvents
{
    [LoggerMessage(EventId = 21001, Level = LogLevel.Error, Message = "(cli) {Reason}")]
    public static partial void LogFailed(this ILogger logger, string reason);

    [LoggerMessage(EventId = 21002, Level = LogLevel.Error, Message = "(runner) {Reason}")]
    public static partial void LogTemplateFailed(this ILogger logger, string reason);

    [LoggerMessage(EventId = 21003, Level = LogLevel.Information, Message = "(runner) rendered {Template}")]
    public static partial void LogRendered(this ILogger logger, TemplateSettings template);

    [LoggerMessage(
        EventId = 21004,
        Level = LogLevel.Warning,
        Message = "(runner) {Template} is not written until there is data for {Queries}"
    )]
    public static partial void LogTemplateWaits(this ILogger logger, TemplateSettings template, string queries);

    [LoggerMessage(
        EventId = 21005,
        Level = LogLevel.Information,
        Message = "(runner) executing command {Command} from {Template}"
    )]
    public static partial void LogCommandStarts(
        this ILogger logger,
        CommandSettings command,
        TemplateSettings template
    );

    [LoggerMessage(EventId = 21006, Level = LogLevel.Information, Message = "(child) spawning: {Command}")]
    public static partial void LogChildStarts(this ILogger logger, CommandSettings command);

    [LoggerMessage(
        EventId = 21007,
        Level = LogLevel.Information,
        Message = "(runner) ignoring signal {Number}: it is neither kill_signal nor reload_signal, and no child runs"
    )]
    public static partial void LogSignalIgnored(this ILogger logger, int number);

    [LoggerMessage(EventId = 21008, Level = LogLevel.Debug, Message = "(watcher) adding {Query}")]
    public static partial void LogQueryStarts(this ILogger logger, Query query);

    [LoggerMessage(EventId = 21009, Level = LogLevel.Debug, Message = "(watcher) removing {Query}")]
    public static partial void LogQueryStops(this ILogger logger, Query query);

    [LoggerMessage(
        EventId = 21031,
        Level = LogLevel.Debug,
        Message = "(view) {Query} uses blocking queries instead of the change stream: {Reason}"
    )]
    public static partial void LogStreamUnavailable(this ILogger logger, Query query, string reason);

    [LoggerMessage(EventId = 21030, Level = LogLevel.Warning, Message = "(view) {Query}: {Filtering}")]
    public static partial void LogQueryFiltered(this ILogger logger, Query query, string filtering);

    [LoggerMessage(
        EventId = 21010,
        Level = LogLevel.Warning,
        Message = "(view) {Query}: {Reason} (retry attempt {Attempt} after \"{Pause}\")"
    )]
    public static partial void LogQueryRetried(
        this ILogger logger,
        Query query,
        string reason,
        int attempt,
        GoDuration pause
    );

    [LoggerMessage(
        EventId = 21011,
        Level = LogLevel.Warning,
        Message = "(runner) watching {Count} dependencies, each with a connection; the agent's limits.http_max_conns_per_client must allow them"
    )]
    public static partial void LogManyQueries(this ILogger logger, int count);

    [LoggerMessage(EventId = 21012, Level = LogLevel.Warning, Message = "(vault) the token is not renewed: {Response}")]
    public static partial void LogTokenNotRenewed(this ILogger logger, string response);

    [LoggerMessage(EventId = 21019, Level = LogLevel.Warning, Message = "(logging) {Warning}")]
    public static partial void LogNotRotated(this ILogger logger, string warning);

    [LoggerMessage(
        EventId = 21013,
        Level = LogLevel.Warning,
        Message = "(dedup) the lock {Key} has failed, retrying: {Reason}"
    )]
    public static partial void LogLockFailed(this ILogger logger, string key, string reason);

    [LoggerMessage(
        EventId = 21014,
        Level = LogLevel.Warning,
        Message = "(dedup) {Bytes} bytes of query results do not fit into the KV entry {Key}, so each process runs the "
            + "queries itself"
    )]
    public static partial void LogResponsesTooLarge(this ILogger logger, string key, int bytes);

    [LoggerMessage(EventId = 21015, Level = LogLevel.Warning, Message = "(cli) the setting {Key} has no effect here")]
    public static partial void LogSettingIgnored(this ILogger logger, string key);

    [LoggerMessage(EventId = 21016, Level = LogLevel.Warning, Message = "(cli) ignoring {Name}: {Reason}")]
    public static partial void LogVariableIgnored(this ILogger logger, string name, string reason);

    [LoggerMessage(
        EventId = 21017,
        Level = LogLevel.Warning,
        Message = "(runner) systemd was not notified that the templates are rendered: {Reason}"
    )]
    public static partial void LogSystemdNotNotified(this ILogger logger, string reason);

    [LoggerMessage(
        EventId = 21018,
        Level = LogLevel.Warning,
        Message = "(cli) there is no template to render: give -template, or -config with a template block"
    )]
    public static partial void LogNoTemplate(this ILogger logger);
}
