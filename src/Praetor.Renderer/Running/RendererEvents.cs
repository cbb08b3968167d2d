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
    [LoggerMessage(LogLevel.Error, "(cli) {Reason}")]
    public static partial void LogFailed(this ILogger logger, string reason);

    [LoggerMessage(LogLevel.Error, "(runner) {Reason}")]
    public static partial void LogTemplateFailed(this ILogger logger, string reason);

    [LoggerMessage(LogLevel.Information, "(runner) rendered {Template}")]
    public static partial void LogRendered(this ILogger logger, TemplateSettings template);

    [LoggerMessage(LogLevel.Warning, "(runner) {Template} is not written until there is data for {Queries}")]
    public static partial void LogTemplateWaits(this ILogger logger, TemplateSettings template, string queries);

    [LoggerMessage(LogLevel.Information, "(runner) executing command {Command} from {Template}")]
    public static partial void LogCommandStarts(
        this ILogger logger,
        CommandSettings command,
        TemplateSettings template
    );

    [LoggerMessage(LogLevel.Information, "(child) spawning: {Command}")]
    public static partial void LogChildStarts(this ILogger logger, CommandSettings command);

    [LoggerMessage(
        LogLevel.Information,
        "(runner) ignoring signal {Number}: it is neither kill_signal nor reload_signal, and no child runs"
    )]
    public static partial void LogSignalIgnored(this ILogger logger, int number);

    [LoggerMessage(LogLevel.Debug, "(watcher) adding {Query}")]
    public static partial void LogQueryStarts(this ILogger logger, Query query);

    [LoggerMessage(LogLevel.Debug, "(watcher) removing {Query}")]
    public static partial void LogQueryStops(this ILogger logger, Query query);

    [LoggerMessage(LogLevel.Debug, "(view) {Query} uses blocking queries instead of the change stream: {Reason}")]
    public static partial void LogStreamUnavailable(this ILogger logger, Query query, string reason);

    [LoggerMessage(LogLevel.Warning, "(view) {Query}: {Filtering}")]
    public static partial void LogQueryFiltered(this ILogger logger, Query query, string filtering);

    [LoggerMessage(LogLevel.Warning, "(view) {Query}: {Reason} (retry attempt {Attempt} after \"{Pause}\")")]
    public static partial void LogQueryRetried(
        this ILogger logger,
        Query query,
        string reason,
        int attempt,
        GoDuration pause
    );

    [LoggerMessage(
        LogLevel.Warning,
        "(runner) watching {Count} dependencies, each with a connection; the agent's limits.http_max_conns_per_client must allow them"
    )]
    public static partial void LogManyQueries(this ILogger logger, int count);

    [LoggerMessage(LogLevel.Warning, "(vault) the token is not renewed: {Response}")]
    public static partial void LogTokenNotRenewed(this ILogger logger, string response);

    [LoggerMessage(LogLevel.Warning, "(logging) {Warning}")]
    public static partial void LogNotRotated(this ILogger logger, string warning);

    [LoggerMessage(LogLevel.Warning, "(dedup) the lock {Key} has failed, retrying: {Reason}")]
    public static partial void LogLockFailed(this ILogger logger, string key, string reason);

    [LoggerMessage(
        LogLevel.Warning,
        "(dedup) {Bytes} bytes of query results do not fit into the KV entry {Key}, so each process runs the "
            + "queries itself"
    )]
    public static partial void LogResponsesTooLarge(this ILogger logger, string key, int bytes);

    [LoggerMessage(LogLevel.Warning, "(cli) the setting {Key} has no effect here")]
    public static partial void LogSettingIgnored(this ILogger logger, string key);

    [LoggerMessage(LogLevel.Warning, "(cli) ignoring {Name}: {Reason}")]
    public static partial void LogVariableIgnored(this ILogger logger, string name, string reason);

    [LoggerMessage(LogLevel.Warning, "(runner) systemd was not notified that the templates are rendered: {Reason}")]
    public static partial void LogSystemdNotNotified(this ILogger logger, string reason);

    [LoggerMessage(
        LogLevel.Warning,
        "(cli) there is no template to render: give -template, or -config with a template block"
    )]
    public static partial void LogNoTemplate(this ILogger logger);
}
