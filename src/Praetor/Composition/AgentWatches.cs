using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Configuration;
using Praetor.Model.Watches;
using Praetor.RestClient;
using Praetor.RestClient.Watches;

namespace Praetor.Composition;

/// <summary>
/// Runs the configured <c>watches</c>. Each watch reads from the agent's own HTTP API, and passes changes to its
/// handler one at a time. As in Consul, a reload restarts all watches, so every handler receives the current state
/// again. A handler that is running at a reload finishes beside the new watches.
/// </summary>
internal sealed partial class AgentWatches(ILogger<AgentWatches> logger)
{
    private readonly Channel<AgentConfig> _configs = Channel.CreateBounded<AgentConfig>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest }
    );

    /// <summary>
    /// Replaces the running watches with the watches in the configuration. Thread-safe and non-blocking.
    /// </summary>
    public void Use(AgentConfig config) => _configs.Writer.TryWrite(config);

    /// <summary>Runs the watches until the token is cancelled.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        // A replaced watch stays in this list until its handler has finished.
        List<Task> running = [];
        try
        {
            while (true)
            {
                var config = await _configs.Reader.ReadAsync(stopping);
                using var replaced = new CancellationTokenSource();
                running.RemoveAll(static watch => watch.IsCompleted);
                running.AddRange(config.Watches.Select(watch => RunAsync(watch, config, replaced.Token, stopping)));
                try
                {
                    await _configs.Reader.WaitToReadAsync(stopping);
                }
                finally
                {
                    replaced.Cancel();
                }
            }
        }
        finally
        {
            await Task.WhenAll(running);
        }
    }

    private async Task RunAsync(
        WatchDefinition watch,
        AgentConfig config,
        CancellationToken replaced,
        CancellationToken stopping
    )
    {
        var type = watch.Query.Type;
        try
        {
            using var client = new ApiClient(
                OwnAddress.BuildClientSettings(config) with
                {
                    Token = watch.Token,
                    Datacenter = watch.Datacenter,
                }
            );
            var reader = new WatchReader(
                client,
                watch.Query,
                new ReadOptions { AllowStale = watch.AllowsStale },
                TimeProvider.System,
                failure => LogNotRead(logger, type, failure)
            );
            var handler = CreateHandler(watch);
            await foreach (var change in reader.ChangesAsync(null, replaced))
            {
                replaced.ThrowIfCancellationRequested();
                var outcome = await handler.RunAsync(change, stopping);
                if (outcome.Failure is { } failure)
                {
                    LogHandlerFailed(logger, type, failure, outcome.Output);
                }
                else
                {
                    LogHandled(logger, type, outcome.Output);
                }
            }
        }
        catch (OperationCanceledException) when (replaced.IsCancellationRequested || stopping.IsCancellationRequested)
        {
            // A reload has replaced the watch, or the agent is stopping.
        }
        catch (ApiException unusable)
        {
            // The certificate files of the agent's own HTTPS listener were removed. The next reload tries again.
            LogNotRead(logger, type, unusable.Message);
        }
        catch (Exception unexpected)
        {
            // Do not exit the process. A restart would run the same watch and cause a crash loop.
            LogEnded(logger, type, unexpected);
        }
    }

    private static IWatchHandler CreateHandler(WatchDefinition watch) =>
        watch.Webhook is { } webhook
            ? new HttpHandler(webhook)
            : new CommandHandler(watch.Command, watch.UsesShell, isInAgent: true);

    [LoggerMessage(LogLevel.Error, "Watch errored: type={Type} error={Failure}")]
    private static partial void LogNotRead(ILogger logger, string type, string failure);

    [LoggerMessage(LogLevel.Error, "Failed to run watch handler: type={Type} error={Failure} output={Output}")]
    private static partial void LogHandlerFailed(ILogger logger, string type, string failure, string output);

    [LoggerMessage(LogLevel.Debug, "Watch handler ran: type={Type} output={Output}")]
    private static partial void LogHandled(ILogger logger, string type, string output);

    [LoggerMessage(
        LogLevel.Error,
        "Unexpected exception in a watch, which is stopped until the next reload; this is a bug, please report it: type={Type}"
    )]
    private static partial void LogEnded(ILogger logger, string type, Exception unexpected);
}
