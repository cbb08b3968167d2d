using Microsoft.Extensions.Logging;
using Praetor.Foundation.Network;
using Praetor.Registrator.Sync;
using Praetor.RestClient;
using Praetor.Templates;

namespace Praetor.Registrator;

/// <summary>
/// Runs the <c>registrator</c> command until it is cancelled. Services stay registered when it exits.
/// </summary>
/// <param name="web">For <c>httpGet</c> in <c>-tags</c>.</param>
/// <param name="time">The clock for all intervals and timeouts.</param>
/// <param name="logger">The program calls it from one thread at a time.</param>
public sealed class RegistratorProgram(IWebClient web, TimeProvider time, ILogger logger)
{
    /// <summary>Runs with parsed flags.</summary>
    /// <param name="uri">The back end, such as <c>consul://localhost:8500</c>.</param>
    /// <param name="variable">Gives an environment variable, or null.</param>
    /// <returns>False if it could not start; the log says why.</returns>
    public async Task<bool> RunAsync(
        RegistratorFlags flags,
        string uri,
        Func<string, string?> variable,
        CancellationToken stopping
    )
    {
        try
        {
            var settings = flags.BuildSettings(uri, variable, logger);
            using var agent = new ApiClient(settings.Agent);
            using var engine = new EngineClient(settings.Engine, settings.EngineTls, time);
            await ReachAsync(agent, settings, stopping);
            await FollowAsync(agent, engine, settings, stopping);
        }
        catch (Exception failure) when (failure is FormatException or TemplateException or ApiException)
        {
            logger.LogStartFailed(failure.Message);
            return false;
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            // Cancellation is the normal way to stop.
        }

        return true;
    }

    /// <summary>
    /// Waits until the agent responds, and throws when <c>-retry-attempts</c> is used up. If that flag is negative, it
    /// returns at once and the sync loop retries instead.
    /// </summary>
    private async Task ReachAsync(ApiClient agent, RegistratorSettings settings, CancellationToken stopping)
    {
        var writer = new AgentWriter(agent.Agent, time, logger);
        for (var left = settings.RetryAttempts; left >= 0; left--)
        {
            try
            {
                await writer.RequestAsync(agent.Status.LeaderAsync, stopping);
                return;
            }
            catch (ApiException failure) when (left > 0)
            {
                logger.LogAgentUnreachable(failure.Message);
                await Task.Delay(settings.RetryInterval, time, stopping);
            }
        }
    }

    private async Task FollowAsync(
        ApiClient agent,
        EngineClient engine,
        RegistratorSettings settings,
        CancellationToken stopping
    )
    {
        var events = new EngineEvents(engine, time);
        var loop = new RegistratorLoop(settings, new(engine, settings, web, time), agent.Agent, time, logger);
        Task[] both = [events.RunAsync(stopping), loop.RunAsync(events.Inbox, stopping)];
        // Both tasks finish only by throwing. An unexpected exception terminates the process, so the other task is not
        // awaited in that case.
        var first = await Task.WhenAny(both);
        await (stopping.IsCancellationRequested ? Task.WhenAll(both) : first);
    }
}
