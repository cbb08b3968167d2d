using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>
/// Keeps one instance registered with the agent. Its requests are not cancelled, because a registration that was
/// abandoned could reach the agent after the deregistration.
/// </summary>
internal sealed partial class Registration(
    OwnInstance instance,
    IPraetorClient client,
    PraetorClientOptions clientOptions,
    HealthCheckService health,
    ILogger logger
)
{
    // A shutdown waits for only a few requests, which leaves time to drain within the host's 30 s.
    private static readonly RequestOptions Brief = new() { Timeout = TimeSpan.FromSeconds(4) };

    private readonly TimeProvider _time = clientOptions.TimeProvider ?? TimeProvider.System;

    // The token of the last registration. It is empty if there was no token, and null before the first registration.
    private string? _registeredToken;
    private string? _lastError;

    /// <summary>Reports the result of the health checks at each interval, until it is cancelled.</summary>
    public async Task HeartbeatAsync(CancellationToken stopping)
    {
        var reporter = new HealthReporter(health, instance.Options, _time, logger);
        using var timer = new PeriodicTimer(instance.Options.HeartbeatInterval, _time);
        do
        {
            var (status, output) = await reporter.CheckAsync(stopping).ConfigureAwait(false);
            try
            {
                await PublishAsync(status, output).ConfigureAwait(false);
                _lastError = null;
            }
            catch (Exception failure)
            {
                // This includes failures of the application's own HTTP handlers. The next heartbeat tries again.
                var level = failure.Message == _lastError ? LogLevel.Debug : LogLevel.Warning;
                LogNotPublished(logger, level, instance.Id, failure.Message);
                _lastError = failure.Message;
            }
        } while (await timer.WaitForNextTickAsync(stopping).ConfigureAwait(false));
    }

    /// <summary>Deregisters the instance, and waits until the clients have learned of it.</summary>
    public async Task LeaveAsync()
    {
        try
        {
            if (!await IsReplacedAsync().ConfigureAwait(false))
            {
                // The agent also uses the registration's token to remove the service from the catalog.
                var token = await TokenAsync().ConfigureAwait(false);
                if (_registeredToken is not null && token != _registeredToken)
                {
                    await RegisterAsync(CheckStatus.Critical, token).ConfigureAwait(false);
                }

                await client.Agent.DeregisterServiceAsync(instance.Id, Brief).ConfigureAwait(false);
            }

            await Task.Delay(instance.Options.DrainTime, _time).ConfigureAwait(false);
        }
        catch (PraetorException failure)
        {
            LogNotDeregistered(logger, instance.Id, failure.Message);
        }
    }

    private async Task PublishAsync(CheckStatus status, string output)
    {
        // The agent updates the catalog with the token of the registration. A new token needs a new registration.
        var token = await TokenAsync().ConfigureAwait(false);
        if (token == _registeredToken)
        {
            try
            {
                await client.Agent.UpdateCheckAsync(instance.CheckId, status, output, Brief).ConfigureAwait(false);
                return;
            }
            catch (PraetorException rejected) when (rejected.StatusCode is not null)
            {
                // The agent has lost the check. The status for that differs between versions of Consul.
            }
        }

        await RegisterAsync(status, token).ConfigureAwait(false);
        await client.Agent.UpdateCheckAsync(instance.CheckId, status, output, Brief).ConfigureAwait(false);
    }

    private async Task RegisterAsync(CheckStatus status, string token)
    {
        var address = await instance.FindAddressAsync(clientOptions.GetAddresses()[0]).ConfigureAwait(false);
        var options = new RequestOptions { Timeout = Brief.Timeout, Token = token };
        await client
            .Agent.RegisterServiceAsync(instance.ToRegistration(address, status), options)
            .ConfigureAwait(false);
        _registeredToken = token;
        LogRegistered(logger, instance.Id, address is "" ? "(the agent's node)" : address);
    }

    private async Task<string> TokenAsync() => await clientOptions.GetTokenAsync().ConfigureAwait(false) ?? "";

    private async Task<bool> IsReplacedAsync()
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

    [LoggerMessage(1, LogLevel.Information, "Registered with the agent: id={Id} address={Address}")]
    private static partial void LogRegistered(ILogger logger, string id, string address);

    [LoggerMessage(EventId = 2, Message = "Cannot report to the agent, will retry: id={Id} error={Error}")]
    private static partial void LogNotPublished(ILogger logger, LogLevel level, string id, string error);

    [LoggerMessage(3, LogLevel.Warning, "Cannot deregister; the check will expire: id={Id} error={Error}")]
    private static partial void LogNotDeregistered(ILogger logger, string id, string error);
}
