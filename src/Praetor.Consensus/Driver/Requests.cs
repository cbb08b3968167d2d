using Praetor.Consensus.Core;
using Praetor.Consensus.Log;

namespace Praetor.Consensus.Driver;

/// <summary>A request with a waiting caller. If several outcomes are reported, the first one counts.</summary>
internal interface IPendingRequest
{
    /// <summary>Completes the request without an applied log entry.</summary>
    void End(RequestEnd end);

    /// <summary>The node is stopping.</summary>
    void Stop();
}

/// <summary>A request whose caller waits until its entry is applied.</summary>
internal interface IPendingEntry : IPendingRequest
{
    /// <summary>Records the entry's progress. Null if the request is not traced.</summary>
    EntryTrace? Trace => null;

    /// <summary>The entry is applied on this server.</summary>
    void Apply(LogIndex index, ApplyResult? response);
}

/// <summary>A proposal whose caller waits until the entry is applied or the proposal fails.</summary>
internal sealed record PendingProposal(LogEntryType Type, ReadOnlyMemory<byte> Data)
    : ProposeRequest(Type, Data),
        IPendingEntry
{
    public TaskCompletionSource<ProposeOutcome> Completion { get; } =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    public EntryTrace? Trace { get; init; }

    /// <summary>The bytes that the proposal has claimed from <see cref="LogMemory"/>.</summary>
    public long ClaimedBytes { get; init; }

    public void Apply(LogIndex index, ApplyResult? response)
    {
        Trace?.Applied();
        Set(ProposeStatus.Applied, index, response);
    }

    public void Stop() => Set(ProposeStatus.Stopped);

    public void End(RequestEnd end) =>
        Set(
            end switch
            {
                RequestEnd.NotLeader => ProposeStatus.NotLeader,
                RequestEnd.LeadershipLost => ProposeStatus.LeadershipLost,
                RequestEnd.Busy => ProposeStatus.Busy,
                RequestEnd.TooLarge => ProposeStatus.TooLarge,
                _ => throw new Foundation.InvariantException($"A proposal does not end by {end}."),
            }
        );

    private void Set(ProposeStatus status, LogIndex index = default, ApplyResult? response = null) =>
        Completion.TrySetResult(new ProposeOutcome(status, index, response));
}

internal sealed record PendingRead : ReadRequest, IPendingRequest
{
    public TaskCompletionSource<ReadOutcome> Completion { get; } =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    public void Stop() => Completion.TrySetResult(new ReadOutcome(ReadStatus.Stopped, default));

    public void End(RequestEnd end) =>
        Completion.TrySetResult(
            new ReadOutcome(
                end == RequestEnd.LeadershipLost ? ReadStatus.LeadershipLost : ReadStatus.NotLeader,
                default
            )
        );
}

/// <summary>A membership change whose caller waits until the new configuration is applied.</summary>
internal sealed record PendingChange(MembershipChange Change) : MembershipRequest(Change), IPendingEntry
{
    private readonly PendingClusterChange _caller = new();

    public TaskCompletionSource<ClusterChangeStatus> Completion => _caller.Completion;

    public void Apply(LogIndex index, ApplyResult? response) => _caller.Set(ClusterChangeStatus.Done);

    public void End(RequestEnd end) => _caller.End(end);

    public void Stop() => _caller.Set(ClusterChangeStatus.Stopped);
}

internal sealed record PendingTransfer(ServerId? Target) : TransferRequest(Target), IPendingRequest
{
    private readonly PendingClusterChange _caller = new();

    public TaskCompletionSource<ClusterChangeStatus> Completion => _caller.Completion;

    public void End(RequestEnd end) => _caller.End(end);

    public void Stop() => _caller.Set(ClusterChangeStatus.Stopped);
}

internal sealed record PendingBootstrap(ServerConfiguration Configuration)
    : BootstrapRequest(Configuration),
        IPendingRequest
{
    private readonly PendingClusterChange _caller = new();

    public TaskCompletionSource<ClusterChangeStatus> Completion => _caller.Completion;

    public void End(RequestEnd end) => _caller.End(end);

    public void Stop() => _caller.Set(ClusterChangeStatus.Stopped);
}

/// <summary>A caller that waits for a <see cref="ClusterChangeStatus"/>.</summary>
internal sealed class PendingClusterChange
{
    public TaskCompletionSource<ClusterChangeStatus> Completion { get; } =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    public void Set(ClusterChangeStatus status) => Completion.TrySetResult(status);

    public void End(RequestEnd end) =>
        Set(
            end switch
            {
                RequestEnd.Confirmed => ClusterChangeStatus.Done,
                RequestEnd.NotLeader => ClusterChangeStatus.NotLeader,
                RequestEnd.LeadershipLost => ClusterChangeStatus.LeadershipLost,
                RequestEnd.Busy => ClusterChangeStatus.Busy,
                RequestEnd.Rejected => ClusterChangeStatus.Rejected,
                _ => throw new Foundation.InvariantException($"A change of the Raft peers does not end by {end}."),
            }
        );
}
