using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>
/// Keeps the application registered, from when its server listens until shortly before it stops to. A worker has no
/// server.
/// </summary>
internal sealed partial class RegistrationService(
    IPraetorClient client,
    HealthCheckService health,
    IOptions<PraetorServiceOptions> options,
    ILogger<RegistrationService> logger,
    IServer? server = null
) : IHostedLifecycleService, IDisposable
{
    // A check that ignores its token may hold a thread in each run.
    private const int HangingRunsMax = 3;

    // A shutdown waits for at most five calls, which leaves time to drain within the host's 30 s.
    private static readonly RequestOptions Brief = new() { Timeout = TimeSpan.FromSeconds(5) };

    private readonly PraetorServiceOptions _options = options.Value;

    // Never disposed: it has no timer, and a host may be stopped and disposed in any order.
    private readonly CancellationTokenSource _stopping = new();
    private readonly List<Task<HealthReport>> _runs = [];
    private Task _running = Task.CompletedTask;
    private volatile bool _leaves;
    private bool _wasRegistered;
    private string? _lastError;

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken)
    {
        var instance = new OwnInstance(_options, server?.Features.Get<IServerAddressesFeature>()?.Addresses ?? []);
        _running = RunAsync(instance);
        return Task.CompletedTask;
    }

    public async Task StoppingAsync(CancellationToken cancellationToken)
    {
        _leaves = true;
        _stopping.Cancel();
        await _running.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => _stopping.Cancel();

    private async Task RunAsync(OwnInstance instance)
    {
        await HeartbeatAsync(instance).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // A host that is disposed without a stop has no client any more.
        if (_leaves)
        {
            await LeaveAsync(instance).ConfigureAwait(false);
        }
    }

    private async Task HeartbeatAsync(OwnInstance instance)
    {
        using var timer = new PeriodicTimer(_options.HeartbeatInterval);
        do
        {
            var (status, output) = await CheckAsync().ConfigureAwait(false);
            try
            {
                await PublishAsync(instance, status, output).ConfigureAwait(false);
                _lastError = null;
            }
            catch (Exception failure)
            {
                // Also one of the application's own HTTP handlers. The next heartbeat tries again.
                LogNotPublished(
                    logger,
                    failure.Message == _lastError ? LogLevel.Debug : LogLevel.Warning,
                    instance.Id,
                    failure.Message
                );
                _lastError = failure.Message;
            }
        } while (await timer.WaitForNextTickAsync(_stopping.Token).ConfigureAwait(false));
    }

    private async Task<(CheckStatus, string)> CheckAsync()
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(_stopping.Token);
        deadline.CancelAfter(_options.HeartbeatInterval);
        try
        {
            var report = await RunChecksAsync(deadline.Token).WaitAsync(deadline.Token).ConfigureAwait(false);
            var status = report.Status switch
            {
                HealthStatus.Healthy => CheckStatus.Passing,
                HealthStatus.Degraded => CheckStatus.Warning,
                _ => CheckStatus.Critical,
            };
            // Without descriptions: those of exceptions may have secrets, and every reader of the service sees this
            // text.
            return (status, string.Join('\n', report.Entries.Select(it => $"{it.Key}: {it.Value.Status}")));
        }
        catch (Exception failure) when (!_stopping.IsCancellationRequested)
        {
            // A check hangs, or its constructor throws.
            LogChecksFailed(logger, failure);
            return (CheckStatus.Critical, "The health checks did not complete.");
        }
    }

    private Task<HealthReport> RunChecksAsync(CancellationToken cancellationToken)
    {
        _runs.RemoveAll(it => it.IsCompleted);
        if (_runs.Count == HangingRunsMax)
        {
            throw new TimeoutException("Earlier runs of the health checks have not ended.");
        }

        var run = health.CheckHealthAsync(
            it => _options.HealthCheckTag is not { } tag || it.Tags.Contains(tag),
            cancellationToken
        );
        _runs.Add(run);
        return run;
    }

    /// <summary>
    /// Is not cancelled, because a registration that was abandoned could reach the agent after the deregistration.
    /// </summary>
    private async Task PublishAsync(OwnInstance instance, CheckStatus status, string output)
    {
        if (_wasRegistered)
        {
            try
            {
                await client.Agent.UpdateCheckAsync(instance.CheckId, status, output, Brief).ConfigureAwait(false);
                return;
            }
            catch (PraetorException refused) when (refused.StatusCode is not null)
            {
                // The agent has lost the check. The status for that differs between versions of Consul.
            }
        }

        await client.Agent.RegisterServiceAsync(instance.ToRegistration(status), Brief).ConfigureAwait(false);
        _wasRegistered = true;
        LogRegistered(logger, instance.Id);
        await client.Agent.UpdateCheckAsync(instance.CheckId, status, output, Brief).ConfigureAwait(false);
    }

    private async Task LeaveAsync(OwnInstance instance)
    {
        try
        {
            if (!await IsReplacedAsync(instance).ConfigureAwait(false))
            {
                await client.Agent.DeregisterServiceAsync(instance.Id, Brief).ConfigureAwait(false);
            }

            await Task.Delay(_options.DrainTime).ConfigureAwait(false);
        }
        catch (PraetorException failure)
        {
            LogNotDeregistered(logger, instance.Id, failure.Message);
        }
    }

    private async Task<bool> IsReplacedAsync(OwnInstance instance)
    {
        try
        {
            return instance.IsReplacedIn(await client.Agent.ListServicesAsync(Brief).ConfigureAwait(false));
        }
        catch (PraetorException)
        {
            // A successor would register again, but a stopped instance would keep getting calls.
            return false;
        }
    }

    [LoggerMessage(1, LogLevel.Information, "Registered with the agent: id={Id}")]
    private static partial void LogRegistered(ILogger logger, string id);

    [LoggerMessage(EventId = 2, Message = "Cannot report to the agent, will retry: id={Id} error={Error}")]
    private static partial void LogNotPublished(ILogger logger, LogLevel level, string id, string error);

    [LoggerMessage(3, LogLevel.Warning, "Cannot deregister; the check will expire: id={Id} error={Error}")]
    private static partial void LogNotDeregistered(ILogger logger, string id, string error);

    [LoggerMessage(4, LogLevel.Warning, "The health checks did not complete, so the instance is critical")]
    private static partial void LogChecksFailed(ILogger logger, Exception failure);
}
