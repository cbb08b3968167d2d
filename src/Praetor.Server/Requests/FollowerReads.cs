using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Loops;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Queries;
using Praetor.ServerCalls;

namespace Praetor.Server.Requests;

/// <summary>
/// Lets a follower serve consistent reads from its own state (Raft thesis, section 6.4), so that the leader neither
/// runs the reads nor sends their replies. If that is not possible, <see cref="RequestPath"/> forwards the read to the
/// leader, as Consul's followers always do. Thread-safe.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>
/// The loop takes all waiting reads. A read that arrives later waits for the next round, because this round's index may
/// be too old for it.
/// </item>
/// <item>
/// The leader confirms with a majority that it still leads, and returns its commit index (<c>Praetor.ReadIndex</c>).
/// </item>
/// <item>This server waits until it has applied that index.</item>
/// </list>
/// </remarks>
internal sealed partial class FollowerReads(
    RaftNode raft,
    ServerDirectory directory,
    IRemoteServers remote,
    ServerSettings settings,
    QueryMetrics metrics,
    TimeProvider time,
    ILogger<FollowerReads> logger
)
{
    // This many calls fit on one connection to the leader. Further reads are forwarded.
    private const int WaitingMax = 4096;

    // This is longer than a round trip between continents. A follower that needs more time lags behind, and the leader
    // will respond sooner.
    private static readonly TimeSpan RoundMax = TimeSpan.FromMilliseconds(500);

    // After a failed round, reads are forwarded for this time. A follower that keeps lagging thus delays reads for only
    // a tenth of the time.
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(5);

    // This is not RpcError.NoLeader, because the server would then hold and retry the call, which would delay the
    // follower's reads.
    private static readonly RpcError NotLeader = new(RpcErrorCode.NotReady, "node is not the leader");

    private readonly Channel<TaskCompletionSource<bool>> _waiting = Channel.CreateBounded<TaskCompletionSource<bool>>(
        new BoundedChannelOptions(WaitingMax) { SingleReader = true }
    );

    // The timestamp at which the pause ends. Only the loop writes it.
    private long _pausedUntil = long.MinValue;

    /// <summary>Adds the method that followers call on the leader.</summary>
    public void AddTo(MethodTable table) =>
        table.Add(
            StatusMethods.ReadIndex,
            ServedBy.AnyServer,
            async (_, _, cancellationToken) =>
                await raft.ReadIndexAsync(cancellationToken) is { IsConfirmed: true } read
                    ? read.Index.Value
                    : NotLeader,
            resolvesToken: false
        );

    /// <summary>
    /// Waits until this server has applied everything that was committed before the call. Returns false if the leader
    /// must serve the read.
    /// </summary>
    public ValueTask<bool> TryConfirmAsync(CancellationToken cancellationToken)
    {
        if (!HasPermissionsInState || LeaderToQuery(raft.View) is null)
        {
            return ValueTask.FromResult(false);
        }

        var read = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        return _waiting.Writer.TryWrite(read)
            ? CancellableWait.WaitAsync(read, cancellationToken)
            : ValueTask.FromResult(false);
    }

    public async Task RunAsync(CancellationToken stopping)
    {
        var reads = new List<TaskCompletionSource<bool>>();
        try
        {
            while (await _waiting.Reader.WaitToReadAsync(stopping))
            {
                TakeWaiting(reads);
                Respond(reads, await ConfirmAsync(stopping));
            }
        }
        finally
        {
            _waiting.Writer.TryComplete();
            TakeWaiting(reads);
            Respond(reads, isConfirmed: false);
        }
    }

    /// <summary>
    /// In a secondary datacenter, each server may take permissions from its own cache of the primary's responses. While
    /// the primary is down, a follower that has not cached a token would filter out everything that the leader returns.
    /// </summary>
    private bool HasPermissionsInState => !settings.Acl.Enabled || settings.IsPrimary;

    /// <summary>
    /// Returns null if there is no leader, if the leader runs Consul and so lacks the method, and during the pause
    /// after a failure.
    /// </summary>
    private ServerAddress? LeaderToQuery(RaftView view) =>
        time.GetTimestamp() >= Volatile.Read(ref _pausedUntil)
        && view is { IsLeader: false, Leader: { } leader }
        && directory.Find(leader) is { IsAlive: true, Server.IsPraetor: true } known
            ? known.Server.Address
            : null;

    private void TakeWaiting(List<TaskCompletionSource<bool>> reads)
    {
        for (var taken = 0; taken < WaitingMax && _waiting.Reader.TryRead(out var read); taken++)
        {
            reads.Add(read);
        }
    }

    private static void Respond(List<TaskCompletionSource<bool>> reads, bool isConfirmed)
    {
        foreach (var read in reads)
        {
            read.TrySetResult(isConfirmed);
        }

        reads.Clear();
    }

    private async ValueTask<bool> ConfirmAsync(CancellationToken stopping)
    {
        var view = raft.View;
        if (LeaderToQuery(view) is not { } leader)
        {
            return false;
        }

        using var timed = metrics.Confirmation();
        var result = await CallDeadline.RunAsync(
            ended => CatchUpAsync(leader, view.Term, ended),
            RoundMax,
            time,
            stopping
        );
        if (result.TryGet(out var isApplied, out var error))
        {
            return isApplied;
        }

        // This is not a warning, because it happens at each change of the leader, and the reads still succeed.
        LogForwarding(logger, PauseAfterFailure.TotalSeconds, error.Text);
        Volatile.Write(ref _pausedUntil, time.TimestampAfter(PauseAfterFailure));
        return false;
    }

    private async ValueTask<RpcResult<bool>> CatchUpAsync(
        ServerAddress leader,
        Term term,
        CancellationToken cancellationToken
    )
    {
        var request = new DCSpecificRequest { Datacenter = leader.Datacenter };
        var result = await remote.CallAsync(leader, StatusMethods.ReadIndex, request, cancellationToken);
        return result.TryGet(out var index, out var error)
            ? await raft.AwaitAppliedAsync(new LogIndex(index), term, cancellationToken)
            : error;
    }

    [LoggerMessage(
        LogLevel.Debug,
        "Forwarding consistent reads to the leader for {Seconds} s, because its read index was not received and applied: {Error}"
    )]
    private static partial void LogForwarding(ILogger logger, double seconds, string error);
}
