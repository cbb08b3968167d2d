using System.Text;
using Microsoft.Extensions.Logging;
using Praetor.Agent.Local;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Serf;
using Praetor.Model.Events;
using Praetor.Model.RemoteExecution;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Events;

/// <summary>
/// The events that the datacenter's gossip pool broadcasts: those that users fire, and the election of a leader. The
/// pool's event loop calls <see cref="Receive"/>; the other members may be called from any thread.
/// </summary>
/// <param name="nodeName">This agent's name.</param>
/// <param name="local">Its services, for events with a service filter.</param>
/// <param name="server">Calls a server, which broadcasts fired events.</param>
/// <param name="leaderChanged">Called when a leader is elected or has restored a snapshot; must not wait.</param>
/// <param name="remoteExecRequested">Called for an event of <c>consul exec</c>; must not wait.</param>
/// <param name="agentCommandWaits">Called when the leader has a command for this agent. Must not block.</param>
/// <param name="seams">The clock, and IDs for events fired here.</param>
/// <param name="logger">For the events.</param>
public sealed partial class AgentEvents(
    string nodeName,
    LocalState local,
    IServerLink server,
    Action leaderChanged,
    Action<UserEvent> remoteExecRequested,
    Action agentCommandWaits,
    EventSeams seams,
    ILogger<AgentEvents> logger
)
{
    /// <summary>The newest version of the event format that this agent reads, and the one that it writes.</summary>
    private const int Version = 1;

    /// <summary>Limits the logged name of a leader to the maximum length of a node name.</summary>
    private const int LeaderNameBytesMax = 128;

    private readonly RecentEvents _recent = new();

    /// <summary>Handles an event from the gossip pool without blocking.</summary>
    public void Receive(SerfEvent.User received)
    {
        if (received.Name == PoolEventNames.NewLeader)
        {
            var name = received.Payload ?? [];
            LogNewLeader(logger, Encoding.UTF8.GetString(name.AsSpan(0, Math.Min(name.Length, LeaderNameBytesMax))));
            leaderChanged();
        }
        else if (received.Name == PoolEventNames.Restored)
        {
            LogRestored(logger);
            leaderChanged();
        }
        else if (received.Name == PoolEventNames.AgentCommandWaits)
        {
            if (Encoding.UTF8.GetString(received.Payload ?? []) == nodeName)
            {
                agentCommandWaits();
            }
        }
        else if (received.Name.StartsWith(PoolEventNames.UserPrefix, StringComparison.Ordinal))
        {
            ReceiveUser(received);
        }
        else
        {
            LogUnknown(logger, received.Name);
        }
    }

    /// <summary>Broadcasts an event to all agents, through a server.</summary>
    /// <param name="wanted">Its name, payload and filters; the ID and version are added.</param>
    /// <param name="datacenter">The datacenter of the agents that receive it.</param>
    /// <param name="token">The client's token.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>The event as it was broadcast; its Lamport time is not known yet.</returns>
    public async ValueTask<RpcResult<UserEvent>> FireAsync(
        UserEvent wanted,
        string datacenter,
        string token,
        CancellationToken cancellationToken
    )
    {
        if (EventFilters.Validate(wanted) is { } fault)
        {
            return new RpcError(RpcErrorCode.Invalid, fault);
        }

        var it = wanted with { ID = seams.Ids.NewUuid(), Version = Version };
        var request = new EventFireRequest
        {
            Datacenter = datacenter,
            Name = it.Name,
            Payload = UserEventCodec.Encode(it),
            Token = token,
            // Any server can broadcast the event, so no leader is needed.
            AllowStale = true,
        };
        var result = await server.CallAsync(EventMethods.Fire, request, cancellationToken);
        return result.Error is { } error ? error : it;
    }

    /// <summary>
    /// The newest events whose filters match this agent, oldest first. As in Consul, the events of <c>exec</c> are
    /// omitted. The agent keeps them only to run each job once.
    /// </summary>
    /// <param name="isWanted">Selects the events to return.</param>
    /// <param name="knownIndex">
    /// Blocks while the events have this index (<see cref="EventIndex"/>). 0 does not block.
    /// </param>
    /// <param name="waitMax">The maximum time to block.</param>
    /// <param name="cancellationToken">The client is gone.</param>
    public async ValueTask<IReadOnlyList<UserEvent>> ListAsync(
        Func<UserEvent, bool> isWanted,
        ulong knownIndex,
        TimeSpan waitMax,
        CancellationToken cancellationToken
    )
    {
        var began = seams.Time.GetTimestamp();
        while (true)
        {
            var newest = _recent.Newest;
            IReadOnlyList<UserEvent> wanted =
            [
                .. newest.Where(it => it.Name != RemoteExecRequest.EventName && isWanted(it)),
            ];
            var left = waitMax - seams.Time.GetElapsedTime(began);
            if (
                knownIndex == 0
                || left <= TimeSpan.Zero
                || EventIndex.Compute(wanted) != knownIndex
                || !await _recent.WaitForChangeAsync(newest, left, seams.Time, cancellationToken)
            )
            {
                return wanted;
            }
        }
    }

    /// <summary>Completes all waits for an event, because the agent is about to stop.</summary>
    public void EndWaits() => _recent.EndWaits();

    private void ReceiveUser(SerfEvent.User received)
    {
        UserEvent it;
        try
        {
            it = UserEventCodec.Decode(received.Payload, received.Time);
        }
        catch (WireFormatException malformed)
        {
            // The event did not come from a Consul agent. The pool still gossips it.
            LogMalformed(logger, malformed.Message);
            return;
        }

        if (it.Version > Version)
        {
            LogTooNew(logger, it.Version, it.ID);
        }
        else if (EventFilters.Fit(it, nodeName, local.View) && _recent.TryAdd(it))
        {
            LogReceived(logger, it.ID);
            if (it.Name == RemoteExecRequest.EventName)
            {
                remoteExecRequested(it);
            }
        }
    }

    [LoggerMessage(LogLevel.Information, "New leader elected: payload={Payload}")]
    private static partial void LogNewLeader(ILogger logger, string payload);

    [LoggerMessage(LogLevel.Information, "The servers have restored a snapshot; will sync this agent's services")]
    private static partial void LogRestored(ILogger logger);

    [LoggerMessage(LogLevel.Debug, "new event: event_id={Id}")]
    private static partial void LogReceived(ILogger logger, string id);

    [LoggerMessage(LogLevel.Warning, "A user event is skipped, because it is malformed: error={Fault}")]
    private static partial void LogMalformed(ILogger logger, string fault);

    [LoggerMessage(
        LogLevel.Warning,
        "A user event is skipped, because its version is not supported: version={Version} event_id={Id}"
    )]
    private static partial void LogTooNew(ILogger logger, int version, string id);

    [LoggerMessage(LogLevel.Debug, "An event of the gossip pool is skipped, because its name is unknown: name={Name}")]
    private static partial void LogUnknown(ILogger logger, string name);
}

/// <summary>The external dependencies of user events.</summary>
/// <param name="Time">The clock for waits.</param>
/// <param name="Ids">Generates the IDs of the events that this agent fires.</param>
public sealed record EventSeams(TimeProvider Time, IIdSource Ids);
