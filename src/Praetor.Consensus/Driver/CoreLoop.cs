using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Consensus.Core;
using Praetor.Consensus.Transport;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Driver;

/// <summary>
/// The one owner of the core: takes a batch of inputs, steps it, and performs the effects in the order that
/// <see cref="RaftEffects"/> states.
/// </summary>
internal sealed partial class CoreLoop
{
    // One batch shares one write. Bounded, so that a busy inbox cannot put the write off for ever.
    private const int BatchMax = 512;

    // Requests wait in the inbox while this many writes are pending. The log's loop accepts twice as many before it
    // blocks this loop, because heartbeats and elections must continue while the disk stalls.
    private const int WritesPendingMax = LogLoop.WritesMax / 2;

    // A fraction of the time over which the campaigns of several servers are spread.
    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(25);

    // Invalid messages come in large numbers, so only one is logged per interval.
    private static readonly TimeSpan RejectionLogPause = TimeSpan.FromSeconds(10);

    private readonly RaftCore _core;
    private readonly CoreInbox _inbox;
    private readonly LogLoop _log;
    private readonly ApplyLoop _apply;
    private readonly SnapshotLoop _snapshots;
    private readonly RaftTransport _transport;
    private readonly OldEntriesLoop _oldEntries;
    private readonly TimeProvider _time;
    private readonly RaftMetrics _metrics;
    private readonly ILogger _logger;
    private readonly long _started;
    private readonly RaftEffects _effects = new();
    private readonly AwaitedEntries _awaited = new();

    // The memory that each batch of inputs holds, and where the log ended after that batch.
    private readonly Queue<(LogMemory.Claims Claims, ulong Sequence, LogIndex Last, Term Term)> _claimed = new();

    private readonly Channel<Leadership> _leaderships = Channel.CreateBounded<Leadership>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest }
    );

    private volatile RaftView _view;
    private TimeSpan? _tickedAt;
    private long _heardAtTicks = -1;
    private long _keptUpAtTicks = -1;
    private long _batchBegan;
    private Leadership _published;
    private bool _isDiskStalled;
    private bool _isRoleReported;
    private bool _isWithoutPeersReported;
    private TimeSpan? _rejectionLoggedAt;

    public CoreLoop(
        RaftCore core,
        CoreInbox inbox,
        LogLoop log,
        ApplyLoop apply,
        SnapshotLoop snapshots,
        RaftTransport transport,
        OldEntriesLoop oldEntries,
        TimeProvider time,
        long started,
        RaftMetrics metrics,
        ILogger logger
    )
    {
        (_core, _inbox, _log, _apply) = (core, inbox, log, apply);
        (_snapshots, _transport, _oldEntries) = (snapshots, transport, oldEntries);
        (_time, _started, _metrics, _logger) = (time, started, metrics, logger);
        _view = MakeView();
    }

    /// <summary>The core's state after the last batch. The node adds the applied index and the last contact.</summary>
    public RaftView View => _view;

    /// <summary>When the last message of the leader arrived, on the clock of <c>started</c>; null if never.</summary>
    public TimeSpan? HeardAt => Volatile.Read(ref _heardAtTicks) is >= 0 and var ticks ? new TimeSpan(ticks) : null;

    /// <summary>
    /// The last value of <see cref="RoleState.KeptUpAt"/>, on the same clock; null if there never was one.
    /// </summary>
    public TimeSpan? KeptUpAt => Volatile.Read(ref _keptUpAtTicks) is >= 0 and var ticks ? new TimeSpan(ticks) : null;

    public ChannelReader<Leadership> Leaderships => _leaderships.Reader;

    public async Task RunAsync(ILoopThreads threads, CancellationToken stopping)
    {
        using var timer = threads.CreateTimer(_inbox.Wake);
        try
        {
            _inbox.Wake();
            while (await _inbox.WaitAsync(stopping))
            {
                _batchBegan = _time.GetTimestamp();
                StepBatch();
                await PerformAsync(stopping);
                Publish();
                timer.FireIn(TickAt - _time.GetElapsedTime(_started));
                _metrics.CoreBusy(_time.GetElapsedTime(_batchBegan));
            }
        }
        finally
        {
            FailAllAsStopped();
        }
    }

    /// <summary>
    /// The core gets a tick at the start, and then only when one of its timers is due: an idle server costs next to
    /// nothing.
    /// </summary>
    private TimeSpan TickAt =>
        _tickedAt + TickInterval is { } earliest
            ? new TimeSpan(Math.Max(earliest.Ticks, _core.Role.TickAt.Ticks))
            : TimeSpan.Zero;

    private bool HasRoomForWrites => _core.LastSequence - _core.PersistedSequence < WritesPendingMax;

    private void StepBatch()
    {
        _inbox.BeginBatch();
        _effects.Clear();
        var now = _time.GetElapsedTime(_started);
        _core.WallClock = GoTime.From(_time.GetUtcNow());
        _core.ReplayLimit = _apply.ReplayLimit;
        if (now >= TickAt)
        {
            _tickedAt = now;
            _core.Step(RaftInput.Tick.Instance, now, _effects);
        }

        var takesRequests = HasRoomForWrites;
        var taken = 0;
        var claims = default(LogMemory.Claims);
        while (taken < BatchMax && _inbox.TryTake(out var input, takesRequests))
        {
            _core.Step(input, now, _effects);
            claims = claims.Plus(LogMemory.GetClaimedBytes(input));
            taken++;
        }

        if (claims != default)
        {
            _claimed.Enqueue((claims, _core.LastSequence, _core.Log.Last, _core.Term));
        }

        if (taken == BatchMax || (!takesRequests && HasRoomForWrites))
        {
            // There may be more, or the disk has completed writes in this batch and requests still wait for that.
            _inbox.Wake();
        }

        _core.Flush(now, _effects);
    }

    private async ValueTask PerformAsync(CancellationToken stopping)
    {
        _awaited.NoteDurable(_core.Log.Durable);
        // Register the requests first, so that they are completed even if an effect fails.
        foreach (var (request, index, term) in _effects.Accepted)
        {
            _awaited.Add((IPendingEntry)request, index, term, _batchBegan);
        }

        if (_effects.Accepted.Count > 0)
        {
            _metrics.Accepted(_effects.Accepted.Count);
        }

        foreach (var snapshot in _effects.Adopted)
        {
            // Publishing is a rename and a directory sync. It happens here because both the log's loop and the apply
            // loop depend on it. Any failure, even a full disk, stops the node, because the core has already replaced
            // its log.
            snapshot.Publish();
        }

        if (_effects.Write is { } write)
        {
            await _log.WriteAsync(write, stopping);
        }

        foreach (var (request, covered) in _effects.RestoredSnapshots)
        {
            ((PendingRestore)request).Mark.TrySetResult(covered);
        }

        SendToOthers();
        if (_effects.Restore is { } mark)
        {
            await HandOverAsync(new ApplyJob.Restore(mark, IsRemote: _core.Role is not LeaderRole), stopping);
        }

        if (_effects.CommittedTo is { } commit)
        {
            using (_metrics.HandOver(_effects.Committed.Count))
            {
                await HandOverAsync(
                    new ApplyJob.Committed(commit, [.. _effects.Committed], TakeAwaited(commit)),
                    stopping
                );
            }
        }

        foreach (var (request, end, index) in _effects.Ended)
        {
            await RespondAsync(request, end, index, stopping);
        }

        _awaited.EndLost(leads: _core.Role is LeaderRole ? _core.Term : null);
        await PublishLeadershipAsync(stopping);
        await ReleaseMemoryAsync(stopping);
    }

    /// <summary>
    /// Only a leader keeps the claims of uncommitted entries. A follower must not, because a new leader can commit
    /// those entries only after the follower has accepted another entry.
    /// </summary>
    private async ValueTask ReleaseMemoryAsync(CancellationToken stopping)
    {
        var freed = default(LogMemory.Claims);
        while (
            _claimed.TryPeek(out var batch)
            && batch.Sequence <= _core.PersistedSequence
            && (batch.Last <= _core.Commit || _core.Role is not LeaderRole || batch.Term != _core.Term)
        )
        {
            _claimed.Dequeue();
            freed = new(freed.Small + batch.Claims.Small, freed.Large + batch.Claims.Large);
        }

        if (freed == default)
        {
            return;
        }

        if (_apply.Applied >= _core.Commit)
        {
            _inbox.Memory.Release(freed);
            return;
        }

        await HandOverAsync(new ApplyJob.Release(_inbox.Memory, freed), stopping);
    }

    private void SendToOthers()
    {
        foreach (var message in _effects.Messages)
        {
            if (message.ReplyTo is { } replyTo)
            {
                replyTo.Reply(message);
            }
            else
            {
                _transport.Send(message, _core.Configuration);
            }
        }

        foreach (var read in _effects.LogReads)
        {
            _oldEntries.Read(read);
        }

        foreach (var send in _effects.SnapshotSends)
        {
            _transport.SendSnapshot(send, _core.Configuration);
        }

        if (_effects.IsSnapshotDue)
        {
            _snapshots.TakeSoon();
        }
    }

    private async ValueTask HandOverAsync(ApplyJob job, CancellationToken stopping)
    {
        try
        {
            await _apply.AddAsync(job, stopping);
        }
        catch (Exception)
        {
            // The node is stopping, or the apply loop has failed. The job's callers must be notified here.
            job.Abandon();
            throw;
        }
    }

    private (LogIndex Index, IPendingEntry Request)[] TakeAwaited(LogIndex commit)
    {
        var taken = _awaited.TakeCommitted(commit, _core.Log.TermAt, out var oldestAcceptedAt);
        if (taken.Length > 0)
        {
            // Record only the longest wait of the batch.
            _metrics.Committed(_time.GetElapsedTime(oldestAcceptedAt));
        }

        return taken;
    }

    private async ValueTask RespondAsync(
        RaftRequest request,
        RequestEnd end,
        LogIndex index,
        CancellationToken stopping
    )
    {
        if (request is PendingRead read && end == RequestEnd.Confirmed)
        {
            // The apply loop completes the read once it has applied the read index.
            await HandOverAsync(new ApplyJob.CompleteWhenApplied(index, Term: default, read), stopping);
        }
        else
        {
            ((IPendingRequest)request).End(end);
        }
    }

    /// <summary>
    /// Leadership is published by the apply loop, when the state has everything that was committed before.
    /// </summary>
    private async ValueTask PublishLeadershipAsync(CancellationToken stopping)
    {
        var now = new Leadership(_core.Role is LeaderRole { IsReady: true }, _core.Term);
        if (now.IsLeader == _published.IsLeader && (!now.IsLeader || now.Term == _published.Term))
        {
            return;
        }

        _published = now;
        await HandOverAsync(new ApplyJob.PublishLeadership(now, _leaderships.Writer), stopping);
    }

    private void Publish()
    {
        var before = _view;
        var view = MakeView();
        NoteContact(before);
        _view = view;
        if (before.ConfigurationIndex != view.ConfigurationIndex)
        {
            _transport.Follow(view.Configuration);
        }

        ReportRole(before, view);
        ReportRejections();
        if (_effects.BlockingFollower is { } follower)
        {
            LogBlockedByRestore(_logger, follower);
        }

        if (_core.IsDiskStalled == _isDiskStalled)
        {
            return;
        }

        _isDiskStalled = _core.IsDiskStalled;
        if (_isDiskStalled)
        {
            LogDiskStalled(_logger, _core.OldestWriteAge.TotalSeconds);
        }
        else
        {
            LogDiskRecovered(_logger);
        }
    }

    /// <summary>
    /// The time of the last contact is kept after the leader is gone, so that stale reads can report their age. A
    /// leader that steps down was in contact with itself until now, but its state is as old as its last contact with a
    /// quorum.
    /// </summary>
    private void NoteContact(RaftView before)
    {
        var heardAt = before.IsLeader ? _core.Now : (_core.Role as FollowerRole)?.HeardAt;
        if (heardAt is { } at)
        {
            Volatile.Write(ref _heardAtTicks, at.Ticks);
        }

        // A server that has not caught up since its start counts from its first contact with a leader.
        if ((_core.Role.KeptUpAt ?? KeptUpAt ?? heardAt) is { } keptUpAt)
        {
            Volatile.Write(ref _keptUpAtTicks, keptUpAt.Ticks);
        }
    }

    private void ReportRole(RaftView before, RaftView view)
    {
        if (
            !_isWithoutPeersReported
            && view.Configuration.Servers.Count == 0
            && _core.Now > _core.Options.ElectionTimeout
        )
        {
            _isWithoutPeersReported = true;
            LogNoPeers(_logger);
        }

        if (before.Role == view.Role && _isRoleReported)
        {
            return;
        }

        _isRoleReported = true;
        _metrics.RoleChanged(before.Role, view.Role);
        switch (view.Role)
        {
            case RaftRole.Follower:
                LogFollower(_logger, view.Term.Value, view.Leader?.Id.Value ?? "");
                break;
            case RaftRole.PreCandidate:
                LogPreVote(_logger, view.Term.Value);
                break;
            case RaftRole.Candidate:
                LogCandidate(_logger, view.Term.Value);
                break;
            case RaftRole.Leader:
                LogElectionWon(_logger, view.Term.Value);
                LogLeader(_logger, _core.Self);
                break;
        }
    }

    private void ReportRejections()
    {
        if (_effects.Rejections is [var (from, reason), ..] && !(_core.Now - _rejectionLoggedAt < RejectionLogPause))
        {
            _rejectionLoggedAt = _core.Now;
            LogRejected(_logger, from, reason);
        }
    }

    private RaftView MakeView()
    {
        var leader = _core.Role.Leader;
        return new RaftView
        {
            Term = _core.Term,
            Role = _core.Role.Kind,
            Leader = leader is null
                ? null
                : _core.Configuration.Find(leader.Value) ?? new RaftServer(leader.Value, "", Suffrage.NonVoter),
            IsReadyLeader = _core.Role is LeaderRole { IsReady: true, IsInDoubt: false },
            Commit = _core.Commit,
            Applied = default,
            LastLog = _core.Log.Last,
            LastLogTerm = _core.Log.LastTerm,
            Stored = (_core.Log.Previous.Next, LogIndex.Min(_core.Commit, _core.Log.Durable)),
            Snapshot = _core.Snapshot.Index,
            SnapshotTerm = _core.Snapshot.Term,
            LastContact = null,
            Configuration = _core.Configuration,
            ConfigurationIndex = _core.Configurations.LatestIndex,
            HasMatchedLeader = _core.Role is FollowerRole { KeptUpAt: not null },
            ContradictedIndex = (_core.Role as FollowerRole)?.ContradictedIndex ?? default,
        };
    }

    private void FailAllAsStopped()
    {
        _inbox.Close();
        _awaited.Stop();
        foreach (var (request, _, _) in _effects.Ended)
        {
            (request as IPendingRequest)?.Stop(); // No effect if the request is already complete.
        }

        while (_inbox.TryTake(out var input))
        {
            (input as IPendingRequest)?.Stop();
        }
    }
}
