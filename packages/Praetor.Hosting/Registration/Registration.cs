using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using Praetor.Client;

namespace Praetor.Hosting;

/// <summary>
/// Keeps one instance registered with one agent. With several addresses, it moves the registration when that agent
/// fails or has no leader, or when its node is critical. Its requests are not cancelled, because a registration that
/// was abandoned could reach the agent after the deregistration.
/// </summary>
internal sealed partial class Registration(
    OwnInstance instance,
    PraetorClient client,
    PraetorClientOptions clientOptions,
    HealthCheckService health,
    ILogger logger
)
{
    // A shutdown waits for only a few requests, which leaves time to drain within the host's 30 s.
    private static readonly TimeSpan RequestMax = TimeSpan.FromSeconds(4);

    private readonly TimeProvider _time = clientOptions.TimeProvider ?? TimeProvider.System;

    private readonly Uri[] _agents = instance.RankAgents(clientOptions.GetAddresses());
    private readonly CriticalNodes _criticalNodes = new(
        client,
        RequestMax,
        clientOptions.TimeProvider ?? TimeProvider.System
    );

    // The agents that may have a copy of the registration, each with the latest attempt to remove that copy.
    private readonly Dictionary<Uri, Task<bool>?> _copies = [];
    private Uri _agent = instance.RankAgents(clientOptions.GetAddresses())[0];
    private int _moves;

    // The token of the last registration. It is empty if there was no token, and null before the first registration.
    private string? _registeredToken;
    private string? _lastError;

    private QueryOptions Brief => CreateOptions(_agent);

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
                // The node of an agent is known only after a registration, so the next node can be critical too.
                var movesLeft = await TryFindLeaderAsync(stopping).ConfigureAwait(false) ? _agents.Length - 1 : 0;
                do
                {
                    await PublishAsync(status, output).ConfigureAwait(false);
                    await RemoveOldCopiesAsync().ConfigureAwait(false);
                } while (movesLeft-- > 0 && await TryLeaveCriticalNodeAsync(stopping).ConfigureAwait(false));

                _lastError = null;
            }
            catch (Exception failure) when (!stopping.IsCancellationRequested)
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
        var old = _copies.Keys.Where(it => it != _agent).Select(TryRemoveCopyAsync).ToList();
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
        }
        catch (PraetorException failure)
        {
            LogNotDeregistered(logger, instance.Id, failure.Message);
        }

        // A deregistration that failed may still have been applied.
        await Task.Delay(instance.Options.DrainTime, _time).ConfigureAwait(false);
        await Task.WhenAll(old).ConfigureAwait(false);
    }

    private static QueryOptions CreateOptions(Uri agent) => new() { AgentAddress = agent, Timeout = RequestMax };

    /// <summary>
    /// An isolated agent still accepts heartbeats, but cannot pass them on. If no agent has a leader, a move would not
    /// help.
    /// </summary>
    private async Task<bool> TryFindLeaderAsync(CancellationToken stopping) =>
        _agents.Length == 1
        || await HasLeaderAsync(_agent, stopping).ConfigureAwait(false)
        || (
            !_criticalNodes.IsInstanceInMaintenance
            && await TryMoveAsync(_agents, "is unreachable or has no leader", stopping).ConfigureAwait(false)
        );

    private async Task<bool> TryLeaveCriticalNodeAsync(CancellationToken stopping)
    {
        var better = await _criticalNodes
            .FindBetterAgentsAsync(instance.Id, _agent, _agents, stopping)
            .ConfigureAwait(false);
        return await TryMoveAsync(better, "has a node that is critical or in maintenance", stopping)
            .ConfigureAwait(false);
    }

    private async Task<bool> TryMoveAsync(Uri[] candidates, string reason, CancellationToken stopping)
    {
        foreach (var other in candidates.Where(it => it != _agent))
        {
            // A removal that is still running could arrive after the new registration.
            if (
                _copies.GetValueOrDefault(other) is not { IsCompleted: false }
                && await HasLeaderAsync(other, stopping).ConfigureAwait(false)
            )
            {
                LogMoving(logger, _agent.Authority, reason, other.Authority, instance.Id);
                _agent = other;
                _moves++;
                _registeredToken = null;
                return true;
            }
        }

        return false;
    }

    private async Task<bool> HasLeaderAsync(Uri agent, CancellationToken stopping)
    {
        try
        {
            // The registration belongs to the agent's own datacenter, whichever one the client reads from.
            var options = CreateOptions(agent);
            options.Datacenter = "";
            return (await client.Status.GetLeaderAsync(options, stopping).ConfigureAwait(false)).Value is not "";
        }
        catch (PraetorException)
        {
            // The client has logged the failure.
            return false;
        }
    }

    /// <summary>Does not wait for the removals, because an agent that hangs must not delay a heartbeat.</summary>
    private async Task RemoveOldCopiesAsync()
    {
        foreach (
            var (agent, removal) in _copies
                .Where(it => it.Key != _agent && it.Value is not { IsCompleted: false })
                .ToList()
        )
        {
            if (removal is { IsCompletedSuccessfully: true } && await removal.ConfigureAwait(false))
            {
                _copies.Remove(agent);
            }
            else
            {
                _copies[agent] = TryRemoveCopyAsync(agent);
            }
        }
    }

    private async Task<bool> TryRemoveCopyAsync(Uri agent)
    {
        try
        {
            var registered = await client.Agent.ListServicesAsync(new(CreateOptions(agent))).ConfigureAwait(false);
            if (registered.Value.ContainsKey(instance.Id) && !instance.IsReplacedIn(registered.Value))
            {
                await client.Agent.DeregisterServiceAsync(instance.Id, CreateOptions(agent)).ConfigureAwait(false);
            }

            return true;
        }
        catch (PraetorException)
        {
            // The agent has not returned yet. The copy stops passing by its TTL.
            return false;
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
                await client
                    .Agent.UpdateCheckAsync(instance.CheckId, new() { Status = status, Output = output }, Brief)
                    .ConfigureAwait(false);
                return;
            }
            catch (PraetorException rejected) when (rejected.StatusCode is not null)
            {
                // The agent has lost the check. The status for that differs between versions of Consul.
            }
        }

        await RegisterAsync(status, token).ConfigureAwait(false);
        await client
            .Agent.UpdateCheckAsync(instance.CheckId, new() { Status = status, Output = output }, Brief)
            .ConfigureAwait(false);
    }

    private async Task RegisterAsync(CheckStatus status, string token)
    {
        var address = await instance.FindAddressAsync(_agent).ConfigureAwait(false);
        var options = new RegisterServiceOptions(Brief) { Token = token };
        _copies[_agent] = null;
        await client
            .Agent.RegisterServiceAsync(
                instance.ToRegistration(address, status, _agents.Length > 1 ? _moves : null),
                options
            )
            .ConfigureAwait(false);
        _registeredToken = token;
        LogRegistered(logger, instance.Id, address is "" ? "(the agent's node)" : address);
    }

    private async Task<string> TokenAsync() => await client.GetCurrentTokenAsync().ConfigureAwait(false) ?? "";

    private async Task<bool> IsReplacedAsync()
    {
        try
        {
            return instance.IsReplacedIn(
                (await client.Agent.ListServicesAsync(new(Brief)).ConfigureAwait(false)).Value
            );
        }
        catch (PraetorException)
        {
            // A successor would register again, but a stopped instance would keep getting calls.
            return false;
        }
    }

    [LoggerMessage(9, LogLevel.Warning, "The agent {From} {Reason}, so the registration moves to {To}: id={Id}")]
    private static partial void LogMoving(ILogger logger, string from, string reason, string to, string id);

    [LoggerMessage(1, LogLevel.Information, "Registered with the agent: id={Id} address={Address}")]
    private static partial void LogRegistered(ILogger logger, string id, string address);

    [LoggerMessage(EventId = 2, Message = "Cannot report to the agent, will retry: id={Id} error={Error}")]
    private static partial void LogNotPublished(ILogger logger, LogLevel level, string id, string error);

    [LoggerMessage(3, LogLevel.Warning, "Cannot deregister; the check will expire: id={Id} error={Error}")]
    private static partial void LogNotDeregistered(ILogger logger, string id, string error);
}
