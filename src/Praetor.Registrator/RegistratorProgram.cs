using Microsoft.Extensions.Logging;
using Praetor.Foundation.Network;
using Praetor.Registrator.Sync;
using Praetor.RestClient;
using Praetor.Templates;

namespace Praetor.Registrator;

/// <summary>
/// One run of <c>registrator</c>: connects the parts, and runs them until it is cancelled. It deregisters nothing when
/// it ends.
/// </summary>
/// <param name="web">For <c>httpGet</c> in <c>-tags</c>.</param>
/// <param name="time">The clock of all periods and time limits.</param>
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
            var settings = flags.SettingsOf(uri, variable, logger);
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
            // The only way in which it ends.
        }

        return true;
    }

    /// <summary>
    /// With a limited number of attempts, waits for the agent's first answer. Otherwise the loop does.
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
        // Both end only by an exception. An unexpected one ends the process, so the other task is not waited for.
        var first = await Task.WhenAny(both);
        await (stopping.IsCancellationRequested ? Task.WhenAll(both) : first);
    }
}
