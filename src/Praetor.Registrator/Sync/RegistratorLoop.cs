using System.Net;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Registrator.Containers;
using Praetor.Registrator.Services;
using Praetor.RestClient;
using Praetor.RestClient.Agents;

namespace Praetor.Registrator.Sync;

/// <summary>
/// The driver that keeps the agent's services in sync with the containers. Each round compares the whole state, and an
/// event only starts the next round early. A round has these steps:
/// 1. Take the events.
/// 2. Read the agent's services.
/// 3. List the containers, if that is due.
/// 4. Inspect the stale containers.
/// 5. Send the differences to the agent.
/// </summary>
/// <remarks>
/// While the engine is unreachable, the loop keeps the last known containers. They may still be running, and their
/// health checks fail if they are not.
/// </remarks>
internal sealed class RegistratorLoop(
    RegistratorSettings settings,
    ContainerReader reader,
    AgentApi agent,
    TimeProvider time,
    ILogger logger
)
{
    // Bounds the time to notice that a restarted agent has lost its services. An idle round only reads the agent's
    // services and checks.
    private static readonly TimeSpan RoundPeriod = TimeSpan.FromSeconds(2);

    // The default for -resync. It bounds how long a dropped event goes unnoticed. Each listing causes an inspection of
    // every running container.
    private static readonly TimeSpan ListPeriod = TimeSpan.FromMinutes(1);

    private readonly long _began = time.GetTimestamp();
    private readonly KnownContainers _containers = new();
    private readonly AgentWriter _writer = new(agent, time, logger);

    // Null until the engine has listed its containers: before that nothing may be removed.
    private Machine? _machine;
    private string? _engineFault;
    private bool _isSubscribed;
    private bool _isSweepDue = true;

    // When the next listing is due. It is reset to zero when the engine or the agent reconnects, because their name or
    // address may have changed.
    private TimeSpan _listAt;
    private TimeSpan _renewAt;
    private HashSet<string> _logged = [];

    private TimeSpan Now => time.GetElapsedTime(_began);

    /// <summary>Runs until it is cancelled.</summary>
    public async Task RunAsync(ChannelReader<EngineEvents.Input> inbox, CancellationToken stopping)
    {
        while (true)
        {
            await WaitAsync(inbox, stopping);
            Take(inbox);
            List<string> notes = _engineFault is null ? [] : [$"The container engine does not respond: {_engineFault}"];
            try
            {
                await RoundAsync(notes, stopping);
            }
            catch (ApiException failure)
            {
                notes.Add($"The agent does not respond: {failure.Message}");
                // Pending inspections would pile up while the agent is down. The next listing replaces them.
                _containers.ForgetStale();
                _listAt = TimeSpan.Zero;
            }

            // Log a note only if the previous round did not have it.
            foreach (var note in notes.Distinct().Where(note => !_logged.Contains(note)))
            {
                logger.LogNote(note);
            }

            _logged = [.. notes];
        }
    }

    private async Task WaitAsync(ChannelReader<EngineEvents.Input> inbox, CancellationToken stopping)
    {
        var period = settings.Resync < RoundPeriod ? settings.Resync.Value : RoundPeriod;
        using var due = new ResettableTimeout(period, time, stopping);
        try
        {
            await inbox.WaitToReadAsync(due.Token);
        }
        catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
        {
            // The round is due without an event.
        }
    }

    private void Take(ChannelReader<EngineEvents.Input> inbox)
    {
        for (var left = inbox.Count; left > 0 && inbox.TryRead(out var input); left--)
        {
            if (input.Event is { } happened)
            {
                _containers.Observe(happened, Now);
            }
            else
            {
                (_isSubscribed, _engineFault, _listAt) = (input.Fault is null, input.Fault, TimeSpan.Zero);
            }
        }
    }

    private async Task RoundAsync(List<string> notes, CancellationToken stopping)
    {
        var services = await _writer.RequestAsync(agent.ServicesAsync, stopping);
        var checks = await _writer.RequestAsync(agent.ChecksAsync, stopping);
        _containers.Track(Ownership.ContainersNamedBy(services.Values));
        var isEngineRead = _isSubscribed && await ReadEngineAsync(notes, stopping);
        if (_machine is null)
        {
            return;
        }

        // A container that could not be read may be the one that an unmarked service belongs to.
        var sweeps = _isSweepDue && isEngineRead && _containers.Stale.Count == 0;
        var comparison = new Comparison
        {
            Containers = _containers,
            Options = settings.Services,
            Machine = _machine,
            Services = services,
            Checks = checks,
            TakesOver = sweeps,
            CleansUp = sweeps && settings.CleansUp,
            Renews = isEngineRead && Now >= _renewAt,
        };
        var (changes, ignored) = comparison.At(Now);
        notes.AddRange(ignored);
        // While the engine is unreachable, health is unknown. Send no reports, and let the TTL checks expire.
        changes.RemoveAll(change => !isEngineRead && change is ServiceChange.Report);
        var hasRemovedAll = await _writer.ApplyAsync(changes, notes, stopping);
        _isSweepDue &= !(sweeps && hasRemovedAll);
        _renewAt = comparison.Renews ? Now + ServiceCheck.RenewalPeriod : _renewAt;
    }

    private async Task<bool> ReadEngineAsync(List<string> notes, CancellationToken stopping)
    {
        try
        {
            if (Now >= _listAt)
            {
                await ListAsync(stopping);
            }
        }
        catch (IOException failure)
        {
            notes.Add($"The container engine does not respond: {failure.Message}");
            return false;
        }

        await reader.InspectAsync(_containers, notes, stopping);
        return true;
    }

    private async Task ListAsync(CancellationToken stopping)
    {
        var isFirst = _listAt == TimeSpan.Zero;
        var machine = isFirst || _machine is null ? await MachineAsync(stopping) : _machine;
        var listed = await reader.ListAsync(stopping);
        if (isFirst)
        {
            logger.LogSyncStarted(listed.Count);
        }

        _containers.Compare(listed);
        (_machine, _listAt) = (machine, Now + (settings.Resync ?? ListPeriod));
        _isSweepDue |= settings.CleansUp && settings.Resync is not null;
    }

    private async Task<Machine> MachineAsync(CancellationToken stopping)
    {
        var machine = await reader.MachineAsync(_machine, stopping);
        try
        {
            var self = await _writer.RequestAsync(agent.SelfAsync, stopping);
            return machine with { NodeAddress = self.Member?.Addr ?? machine.NodeAddress };
        }
        catch (ApiException rejection) when (rejection.Status == HttpStatusCode.Forbidden)
        {
            // The ACL token may lack agent:read. Checks then use loopback, which works if the agent runs on the
            // container host.
            return machine;
        }
    }
}
