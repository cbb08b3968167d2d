using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Foundation;

namespace Praetor.Consensus.Core;

/// <summary>
/// The leader of a term. It accepts proposals, replicates the log, and commits the entries that a majority has stored.
/// It steps down when a majority stops responding or objects to it, or when its own disk stalls.
/// </summary>
internal sealed class LeaderRole : RoleState
{
    // The other voters need at most two election timeouts for each attempt to elect a leader.
    private const int AbstainedElectionTimeouts = 5;

    private readonly RaftCore _core;
    private readonly SortedDictionary<ServerId, Progress> _followers = new(ServerId.Ordinal);
    private readonly LeaderReads _reads;
    private readonly LeaderLease _lease;
    private readonly LeadershipTransfer _transfer;
    private readonly StateRestoration _restoration;
    private readonly LogIndex _firstOfTerm;
    private TimeSpan _tickedAt;

    // Reads wait for this entry, which is the first of the term or the first after a restore. A restore can be lost
    // until that entry is committed.
    private LogIndex _firstReadable;

    // The disk has failed to read this entry or an earlier one.
    private LogIndex _lastUnreadable;

    public LeaderRole(RaftCore core)
    {
        _core = core;
        _reads = new LeaderReads(core);
        _lease = new LeaderLease(core, _reads, _followers);
        _transfer = new LeadershipTransfer(core);
        _restoration = new StateRestoration(core);
        _firstOfTerm = _firstReadable = core.Log.Last.Next;
    }

    public override RaftRole Kind => RaftRole.Leader;

    public override ServerId? Leader => _core.Self;

    /// <summary>
    /// A heartbeat is late by at most a quarter of its interval, and a lagging follower makes a tick due at once. A
    /// single server needs ticks only while a write is pending, to detect a stalled disk.
    /// </summary>
    public override TimeSpan TickAt =>
        _followers.Count == 0 ? NextLookAtDisk
        : _followers.Values.Any(IsBehind) ? _tickedAt
        : _tickedAt + _core.Options.HeartbeatInterval / 4;

    private TimeSpan NextLookAtDisk
    {
        get
        {
            if (_core.WritingSince is not { } since)
            {
                return TimeSpan.MaxValue;
            }

            var (stalls, next) = (since + _core.Options.DiskStallMax, _tickedAt + _core.Options.DiskStallMax / 20);
            return stalls > next ? stalls : next;
        }
    }

    /// <summary>
    /// Whether an entry of this term is committed. Until then, the leader does not know which entries earlier leaders
    /// committed.
    /// </summary>
    public bool IsReady => _core.Commit >= _firstOfTerm;

    /// <summary>Whether another server may have been elected while this one was stalled.</summary>
    public bool IsInDoubt => _lease.IsInDoubt;

    /// <summary>When a quorum last responded. A leader notices only later that it has lost its quorum.</summary>
    public override TimeSpan? KeptUpAt =>
        IsReady && !IsInDoubt
            ? new TimeSpan((long)CommitRule.ReachedByMajority(_core.Configuration, LastResponseTicks))
            : null;

    /// <summary>The replication progress of each follower, sorted by ID.</summary>
    public IReadOnlyDictionary<ServerId, Progress> Followers => _followers;

    public override void Enter()
    {
        FollowConfiguration();

        // The no-op commits the entries of earlier terms. Counting replicas commits only entries of the current term
        // (Raft paper, 5.4.2).
        Append(LogEntryType.Noop, default, default);
    }

    public override void Tick()
    {
        _tickedAt = _core.Now;
        if (!_lease.Tick() || (_core.IsDiskStalled && !_core.IsOnlyVoter))
        {
            // A leader steps down if it cannot reach a majority or cannot write (thesis, 6.2). A sole voter remains the
            // leader, because no other server can take over, and it can still serve reads.
            _core.BecomeFollower(_core.Term, leader: null);
            return;
        }

        _transfer.Tick();
        foreach (var (id, follower) in _followers)
        {
            if (_core.Now - _core.Options.HeartbeatInterval >= follower.LastHeartbeat)
            {
                SendHeartbeat(id, follower);
            }

            if (follower.Mode != ProgressMode.Snapshot && IsProbeDue(follower))
            {
                SendProbe(id, follower);
            }
        }
    }

    public override void Receive(RaftMessage message)
    {
        if (!_followers.TryGetValue(message.From, out var follower))
        {
            return; // The sender has left the configuration.
        }

        switch (message)
        {
            case RaftMessage.HeartbeatReply { IsSuccess: true } reply:
                follower.RecordResponse(_core.Now);
                follower.Confirmed(reply.Round);
                _reads.ConfirmWaiting(_followers);
                _lease.RecordResponse();
                follower.Objects = reply.Objects;
                if (reply.Objects)
                {
                    StepDownIfMajorityObjects();
                }

                break;
            case RaftMessage.AppendReply { IsSuccess: true } reply when reply.Index > _core.Log.Last:
                MessageCheck.Reject(
                    _core,
                    reply,
                    $"it acknowledges entry {reply.Index}, but the leader's log ends with entry {_core.Log.Last}"
                );
                break;
            case RaftMessage.AppendReply { IsSuccess: true } reply:
                follower.RecordResponse(_core.Now);
                follower.Matched(reply.Index);
                AdvanceCommit();
                break;
            case RaftMessage.AppendReply { ContradictedTerm.Value: > 0 } reply:
                follower.RecordResponse(_core.Now);
                if (!AwaitsReplayFloor(reply.From))
                {
                    SnapshotTransfer.Contradicted(_core, reply, follower);
                }

                break;
            case RaftMessage.AppendReply reply:
                follower.RecordResponse(_core.Now);
                follower.Rejected(reply.Index, reply.LastLog, _core.Log.Last);
                break;
            default:
                break; // Late votes.
        }
    }

    /// <summary>The leader counts towards the quorum only with the entries that are durable on its own disk.</summary>
    public override void Persisted() => AdvanceCommit();

    public void Requested(RaftRequest request)
    {
        switch (request)
        {
            case ReadRequest read:
                _reads.Add(read, LogIndex.Max(_core.Commit, _firstReadable));
                break;
            case TransferRequest transfer:
                _transfer.Begin(transfer, _followers);
                break;
            case MembershipRequest change:
                Change(change);
                break;
            case RestoreRequest restore:
                _restoration.Begin(restore);
                break;
            case ProposeRequest propose when propose.Data.Length > _core.Options.EntryBytesMax:
                _core.End(request, RequestEnd.TooLarge);
                break;
            case ProposeRequest propose when CanTake:
                Append(propose.Type, propose.Data, propose.Extensions);
                _core.Effects.Accepted.Add((request, _core.Log.Last, _core.Term));
                break;
            default:
                _core.End(request, RequestEnd.Busy);
                break;
        }
    }

    /// <summary>Handles the driver's report that a log read or a snapshot transfer has finished.</summary>
    public void FollowerDataReady(RaftInput input)
    {
        switch (input)
        {
            case RaftInput.LogWasRead read when _followers.TryGetValue(read.Peer, out var follower):
                ShipOldEntries(read, follower);
                break;
            case RaftInput.SnapshotSent sent when _followers.TryGetValue(sent.Peer, out var follower):
                SnapshotTransfer.Sent(sent, follower, _core.Options, _core.Now);
                break;
        }
    }

    /// <summary>
    /// Adopts a restored snapshot that is now on disk. Replication then sends the snapshot to the followers.
    /// </summary>
    public void RestoreReady(RaftInput.RestoreReady ready)
    {
        if (_restoration.TryAdopt(ready))
        {
            Append(LogEntryType.Noop, default, default);
            _firstReadable = _core.Log.Last;
            _core.Effects.Accepted.Add((ready.Request, _core.Log.Last, _core.Term));
        }
    }

    /// <summary>Sends the entries, heartbeats and probes that are due after a batch of inputs.</summary>
    public void Flush()
    {
        _restoration.Flush();
        _transfer.Flush(_followers);
        var isRoundDue = _reads.BeginRound();
        foreach (var (id, follower) in _followers)
        {
            while (follower.Next <= _core.Log.Last && follower.CanSend(IsBatchFull(follower)) && ShipNext(id, follower))
            {
                // The loop's condition sends batches while entries remain and the pipeline has room.
            }

            if (isRoundDue)
            {
                SendHeartbeat(id, follower);
            }

            if (IsCommitAwaited(follower))
            {
                SendProbe(id, follower);
            }
        }
    }

    public override void Leave()
    {
        _reads.Lost();
        _transfer.Lost();
        _restoration.Lost();
    }

    /// <summary>
    /// An ordinary transfer would fail, because it waits until the successor has every entry, and entries may be what
    /// the network drops. This server also abstains, because its longer log would win the next election.
    /// </summary>
    private void StepDownIfMajorityObjects()
    {
        var objecting = _followers.Count(it => it.Value.Objects && _core.Configuration.IsVoter(it.Key));
        if (objecting > _core.Configuration.VoterCount / 2)
        {
            _transfer.SendToSuccessor(_followers);
            _core.AbstainsUntil = _core.Now + (_core.Options.ElectionTimeout * AbstainedElectionTimeouts);
            _core.BecomeFollower(_core.Term, leader: null);
        }
    }

    private ulong LastResponseTicks(ServerId id) =>
        (ulong)(id == _core.Self ? _core.Now : _followers[id].LastResponse).Ticks;

    private bool CanTake =>
        !_transfer.IsUnderWay
        && !_restoration.IsUnderWay
        && _core.Log.Last.Value - _core.Commit.Value < (ulong)_core.Options.UncommittedMax;

    private void Append(LogEntryType type, ReadOnlyMemory<byte> data, ReadOnlyMemory<byte> extensions) =>
        _core.Append(
            new LogEntry
            {
                Index = _core.Log.Last.Next,
                Term = _core.Term,
                Type = type,
                Data = data,
                Extensions = extensions,
                AppendedAt = _core.WallClock,
            }
        );

    /// <remarks>
    /// One change at a time, and the first only after an entry of this term is committed (Ongaro's erratum).
    /// </remarks>
    private void Change(MembershipRequest request)
    {
        if (!CanTake || !IsReady || _core.Configurations.LatestIndex > _core.Commit)
        {
            _core.End(request, RequestEnd.Busy);
            return;
        }

        if (request.Change.ApplyTo(_core.Configuration) is not { } after)
        {
            _core.End(request, RequestEnd.Rejected);
            return;
        }

        Append(LogEntryType.Configuration, ConfigurationCodec.Encode(after), default);
        _core.Effects.Accepted.Add((request, _core.Log.Last, _core.Term));
        FollowConfiguration();

        // If the last other voter was removed, no heartbeat reply will confirm the waiting reads.
        _reads.ConfirmWaiting(_followers);
        AdvanceCommit();
    }

    private void FollowConfiguration()
    {
        var members = _core.Configuration.Servers.Select(server => server.Id).Where(id => id != _core.Self).ToList();
        foreach (var gone in _followers.Keys.Except(members).ToList())
        {
            _followers.Remove(gone);
        }

        foreach (var id in members)
        {
            _followers.TryAdd(id, new Progress(_core.Log.Last.Next, _core.Now));
        }
    }

    private void AdvanceCommit()
    {
        var reached = new LogIndex(
            CommitRule.ReachedByMajority(
                _core.Configuration,
                id => id == _core.Self ? _core.Log.Durable.Value : _followers[id].Match.Value
            )
        );
        if (reached <= _core.Commit || _core.Log.TermAt(reached) != _core.Term)
        {
            return;
        }

        _core.CommitTo(reached);
        if (reached >= _core.Configurations.LatestIndex && _core.Configuration.Find(_core.Self) is null)
        {
            // This server's removal is committed. It asks a successor to start an election. Its process keeps running,
            // so the other servers would otherwise wait for an election timeout.
            _transfer.SendToSuccessor(_followers);
            _core.BecomeFollower(_core.Term, leader: null);
        }
    }

    private bool IsBatchFull(Progress follower) =>
        _core.Log.Last >= follower.Next.Plus(_core.Options.BatchEntriesMax - 1);

    /// <summary>A follower that lacks this entry needs a snapshot.</summary>
    private LogIndex LastUnsendable =>
        LogIndex.Max(LogIndex.Max(_core.Log.Previous, _lastUnreadable), _core.ReplayLimit.Floor);

    /// <summary>
    /// A new leader knows the replay floor only when it has applied its predecessors' entries. A server that is still
    /// joining waits for that. Voters cannot wait, because the leader needs them to commit those entries.
    /// </summary>
    private bool AwaitsReplayFloor(ServerId id) =>
        _core.ReplayLimit.Applied < _firstOfTerm && !_core.Configuration.IsVoter(id);

    private bool ShipNext(ServerId id, Progress follower)
    {
        if (AwaitsReplayFloor(id))
        {
            return false;
        }

        var log = _core.Log;
        if (follower.Next <= LastUnsendable)
        {
            SnapshotTransfer.Begin(_core, id, follower, LastUnsendable);
            return false;
        }

        if (follower.Next < log.FirstKept)
        {
            var last = LogIndex.Min(follower.Next.Plus(_core.Options.BatchEntriesMax - 1), log.FirstKept.Previous);
            follower.IsWaiting = true;
            _core.Effects.LogReads.Add(new LogRead(id, follower.Next, last) { Commit = _core.Commit });
            return false;
        }

        Ship(id, follower, log.Take(follower.Next, _core.Options.BatchEntriesMax, _core.Options.BatchBytesMax));
        return true;
    }

    private void ShipOldEntries(RaftInput.LogWasRead read, Progress follower)
    {
        follower.IsWaiting = false;
        _lastUnreadable = LogIndex.Max(_lastUnreadable, read.LastUnreadable);
        if (
            follower.Mode == ProgressMode.Snapshot
            || follower.Next != read.From
            || read.From <= LastUnsendable
            || AwaitsReplayFloor(read.Peer)
        )
        {
            return; // The follower has moved on, or the entries are compacted: the next flush sends what it needs.
        }

        // The log may have changed since the read, if this server lost and regained the leadership. The entries are
        // then read again.
        if (read.Entries is { Count: > 0 } entries && entries.All(entry => _core.Log.TermAt(entry.Index) == entry.Term))
        {
            Ship(read.Peer, follower, entries);
        }
    }

    /// <summary>
    /// A follower that lacks entries is probed after a quiet interval, because a message may have been lost. A follower
    /// with all entries is probed to send it a new commit index. It is also probed periodically, because it may have
    /// restarted or lost its data.
    /// </summary>
    private bool IsProbeDue(Progress follower) =>
        follower.Match < _core.Log.Last
            ? _core.Now >= follower.ProbeAt && _core.Now - _core.Options.ProbeInterval >= follower.LastSent
            : _core.Commit > follower.CommitSent || _core.Now - _core.Options.IdleProbeInterval >= follower.LastSent;

    /// <summary>
    /// A read may wait on the follower until it has applied the read index, so the commit index must not wait for the
    /// next tick. Only entries that the follower has confirmed count, so an unresponsive follower is not sent a message
    /// for each read.
    /// </summary>
    private bool IsCommitAwaited(Progress follower) =>
        follower.Mode == ProgressMode.Pipeline
        && follower.CommitSent < LogIndex.Min(_reads.NewestIndex, LogIndex.Min(_core.Commit, follower.Match));

    private bool IsBehind(Progress follower) => follower.Match < _core.Log.Last || follower.CommitSent < _core.Commit;

    private void SendHeartbeat(ServerId id, Progress follower)
    {
        _core.Send(
            new RaftMessage.Heartbeat(_core.Self, id, _core.Term)
            {
                Round = _reads.CurrentRound,
                LeaderCommit = _core.Commit,
            }
        );
        follower.LastHeartbeat = _core.Now;
    }

    /// <summary>Sends an empty AppendEntries request, which detects lost messages early.</summary>
    private void SendProbe(ServerId id, Progress follower)
    {
        if (follower.Next.Previous < _core.Log.Previous)
        {
            // The previous entry is compacted, so it cannot be probed, and the batches in flight may be lost. Restart
            // from the match index, which leads to a snapshot (regression: seed 49).
            follower.BeginProbe(follower.Match.Next);
            return;
        }

        // This also retries a lost probe. Entries are sent only after the response, because a copy in every retry would
        // fill a slow link.
        Ship(id, follower, []);
    }

    private void Ship(ServerId id, Progress follower, IReadOnlyList<LogEntry> entries)
    {
        var previous = follower.Next.Previous;
        var previousTerm = _core.Log.TermAt(previous);
        Invariant.Check(previousTerm is not null, "Only what the log has is shipped.");
        _core.Send(
            new RaftMessage.AppendEntries(_core.Self, id, _core.Term)
            {
                Previous = previous,
                PreviousTerm = previousTerm.Value,
                Entries = entries,
                LeaderCommit = _core.Commit,
            }
        );
        (follower.LastSent, follower.CommitSent) = (
            _core.Now,
            LogIndex.Min(_core.Commit, previous.Plus(entries.Count))
        );
        if (entries.Count > 0)
        {
            follower.Sent(entries[^1].Index);
        }
    }
}
