using Praetor.Consensus.Log;
using Praetor.Foundation;
using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Core;

/// <summary>
/// The Raft algorithm. This class holds the state that all roles share, and dispatches inputs to the current role. It
/// turns inputs into effects, and uses no clock, lock, await or I/O. See the extended Raft paper by Ongaro and
/// Ousterhout, and Ongaro's thesis for pre-vote, membership, leadership transfer and reads.
/// </summary>
/// <remarks>
/// The driver steps a batch of inputs, calls <see cref="Flush"/> once, and performs the effects in the order that
/// <see cref="RaftEffects"/> states. The core holds back a message that promises durability until the log writer has
/// confirmed the write.
/// </remarks>
internal sealed class RaftCore
{
    private readonly DurabilityQueue _durability = new();
    private LogIndex _handedOver;

    /// <param name="options">The initial options.</param>
    /// <param name="recovered">The state that was read from disk.</param>
    /// <param name="random">For election timeouts.</param>
    /// <param name="now">
    /// The start time. A restarted server denies votes for an election timeout. See <see cref="FollowerRole"/>.
    /// </param>
    public RaftCore(CoreOptions options, RecoveredLog recovered, Random random, TimeSpan now)
    {
        Options = options;
        Random = random;
        Log = recovered.Tail;
        Configurations = recovered.Configurations;
        Snapshot = recovered.Snapshot;
        State = recovered.State.Term >= Log.LastTerm ? recovered.State : new HardState(Log.LastTerm, null);
        Commit = _handedOver = Snapshot.Index;
        Now = now;
        AbstainsUntil = options.WaitsForLeader && IsOnlyVoter ? now + options.ElectionTimeout : default;
        Role = new FollowerRole(this, leader: null, isStart: State.Term > default(Term));
    }

    public CoreOptions Options { get; private set; }

    /// <summary>
    /// A lease that was just shortened does not expire before this time, because the last heartbeats were sent at the
    /// old, longer interval.
    /// </summary>
    public TimeSpan LeaseHoldsUntil { get; private set; }

    public Random Random { get; }

    public LogTail Log { get; }

    public ConfigurationHistory Configurations { get; }

    public ServerConfiguration Configuration => Configurations.Latest;

    public HardState State { get; private set; }

    public Term Term => State.Term;

    public LogIndex Commit { get; private set; }

    /// <summary>The newest durable snapshot on this server.</summary>
    public SnapshotMark Snapshot { get; private set; }

    public RoleState Role { get; private set; }

    public ServerId Self => Options.LocalId;

    /// <summary>The time of the current step.</summary>
    public TimeSpan Now { get; private set; }

    /// <summary>The timestamp for the entries that a leader appends. No decision depends on it.</summary>
    public GoTime WallClock { get; set; } = GoTime.Zero;

    /// <summary>The driver sets this before each batch.</summary>
    public ReplayLimit ReplayLimit { get; set; } = ReplayLimit.None;

    /// <summary>Collects the effects of the current step.</summary>
    public RaftEffects Effects { get; private set; } = new();

    /// <summary>The newest write that is durable.</summary>
    public ulong PersistedSequence => _durability.Persisted;

    /// <summary>The sequence number of the last requested write.</summary>
    public ulong LastSequence => _durability.Last;

    /// <summary>The age of the oldest write that the disk has not completed.</summary>
    public TimeSpan OldestWriteAge => WritingSince is { } since ? Now - since : TimeSpan.Zero;

    /// <summary>When the oldest write that the disk has not completed was requested; null if there is none.</summary>
    public TimeSpan? WritingSince => _durability.OldestSince;

    public bool IsDiskStalled => OldestWriteAge > Options.DiskStallMax;

    /// <summary>
    /// The last leader whose process exited, or null. It may have restarted since, so the value only tells a candidate
    /// not to wait for its vote.
    /// </summary>
    public ServerId? EndedLeader { get; private set; }

    /// <summary>The term whose leader this server asks to step down, or null.</summary>
    public Term? Objection { get; private set; }

    /// <summary>
    /// Until this time, the server starts no election by itself. That applies to a leader that has stepped down on
    /// request, and to an only voter that <see cref="CoreOptions.WaitsForLeader"/>.
    /// </summary>
    public TimeSpan AbstainsUntil { get; set; }

    /// <summary>
    /// Whether no entry after the snapshot is known to be committed. The snapshot may then be an operator's restore
    /// that the cluster continued without. A follower cannot distinguish the two cases. See
    /// <see cref="StateRestoration"/>.
    /// </summary>
    public bool MayHoldLostRestore => Commit == Log.Previous && Commit > default(LogIndex);

    public bool IsOnlyVoter => Configuration.VoterCount == 1 && Configuration.IsVoter(Self);

    /// <param name="input">What happened.</param>
    /// <param name="now">Monotonic time since the driver started.</param>
    /// <param name="effects">Where the effects of this batch are gathered.</param>
    public void Step(RaftInput input, TimeSpan now, RaftEffects effects)
    {
        Invariant.Check(now >= Now, "Time does not run backwards.");
        (Now, Effects) = (now, effects);
        switch (input)
        {
            case RaftInput.Tick:
                Role.Tick();
                break;
            case RaftInput.Received received:
                Receive(received.Message);
                break;
            case RaftInput.Persisted persisted:
                OnPersisted(persisted.Sequence);
                break;
            case RaftInput.TimesChanged { Options: var options }:
                LeaseHoldsUntil =
                    options.LeaderLease < Options.LeaderLease ? Now + options.LeaderLease : LeaseHoldsUntil;
                Options = options;
                break;
            case RaftInput.SnapshotTaken taken:
                OnSnapshotTaken(taken.Mark, taken.TrailingLogs ?? Options.TrailingLogs);
                break;
            case RaftInput.SnapshotReceived received:
                SnapshotTransfer.Received(this, received);
                break;
            case RaftInput.LogWasRead or RaftInput.SnapshotSent:
                // Drop the result if this server has stepped down.
                (Role as LeaderRole)?.FollowerDataReady(input);
                break;
            case RaftInput.LeaderEnded ended:
                EndedLeader = ended.Leader;
                if (ended.Term == Term)
                {
                    (Role as FollowerRole)?.LeaderEnded(ended.Leader);
                }

                break;
            case RaftInput.Objected objected:
                Objection = objected.Term;
                break;
            case RaftInput.WaitEnded:
                (Role as FollowerRole)?.StopWaiting();
                break;
            case RaftInput.RestoreReady ready:
                // If this server has stepped down, it has already failed the request.
                (Role as LeaderRole)?.RestoreReady(ready);
                break;
            case BootstrapRequest bootstrap:
                Bootstrap(bootstrap);
                break;
            case RaftRequest request when Role is LeaderRole leader:
                leader.Requested(request);
                break;
            case RaftRequest request:
                End(request, RequestEnd.NotLeader);
                break;
            default:
                throw new InvariantException($"Unhandled input {input}.");
        }
    }

    /// <summary>
    /// Finishes a batch of steps. Sends new entries to the followers, and adds committed entries to the effects.
    /// </summary>
    public void Flush(TimeSpan now, RaftEffects effects)
    {
        (Now, Effects) = (now, effects);
        (Role as LeaderRole)?.Flush();
        if (Commit > _handedOver)
        {
            effects.CommittedTo = Commit;
            Log.CopyKept(_handedOver.Next, Commit, effects.Committed);
            _handedOver = Commit;
            Configurations.CommittedTo(Commit);
        }

        Log.Evict(_handedOver, Options);
        Invariant.Check(Commit <= Log.Last, "Only what is in the log is committed.");
        Invariant.Check(Commit >= Snapshot.Index, "What a snapshot covers is committed.");
    }

    /// <summary>
    /// Becomes a follower in a term not below the current one; the leader is null while it is unknown.
    /// </summary>
    public void BecomeFollower(Term term, ServerId? leader)
    {
        Invariant.Check(term >= Term, "Terms never fall.");
        if (term > Term)
        {
            SaveState(new HardState(term, null));
        }

        Become(new FollowerRole(this, leader, isStart: false));
    }

    public void Become(RoleState role)
    {
        Role.Leave();
        Role = role;
        role.Enter();
    }

    public void SaveState(HardState state)
    {
        Invariant.Check(state.Term >= Term, "Terms never fall.");
        Invariant.Check(state.Term > Term || State.Vote is null || State.Vote == state.Vote, "One vote in a term.");
        State = state;
        Write().State = state;
    }

    public void Append(LogEntry entry)
    {
        Log.Append(entry);
        Write().Operations.Add(new LogOperation.Append(entry));
        _durability.Appended(entry.Index);
        if (entry.Type == LogEntryType.Configuration)
        {
            Configurations.Append(entry.Index, ConfigurationCodec.Decode(entry.Data.Span));
        }
    }

    public void TruncateFrom(LogIndex index)
    {
        Invariant.Check(index > Commit, "A committed entry is never truncated.");
        Log.TruncateFrom(index);
        Configurations.TruncateFrom(index);
        Write().Operations.Add(new LogOperation.TruncateFrom(index, Log.LastTerm));
        _durability.TruncatedFrom(index);
    }

    /// <summary>
    /// Whether a leader's snapshot holds more than is committed here, or replaces a restore that the cluster never
    /// committed.
    /// </summary>
    public bool Lacks(SnapshotMark mark) => mark.Index > Commit || (MayHoldLostRestore && mark.Term > Log.PreviousTerm);

    /// <summary>Adopts a snapshot that this server <see cref="Lacks"/>.</summary>
    public void Restore(SnapshotMark mark, IStagedSnapshot snapshot)
    {
        Invariant.Check(Lacks(mark), "A snapshot with nothing new is not restored.");
        Effects.Adopted.Add(snapshot);
        if (Log.TermAt(mark.Index) == mark.Term)
        {
            Log.CompactTo(mark.Index);
            Write().Operations.Add(new LogOperation.CompactTo(mark.Index));
        }
        else
        {
            Log.Reset(mark.Index, mark.Term);
            Write().Operations.Add(new LogOperation.Reset(mark.Index, mark.Term));
            _durability.TruncatedFrom(mark.Index.Next);
            Configurations.Clear();
        }

        Snapshot = mark;
        Configurations.Reset(mark);
        Commit = _handedOver = mark.Index;

        // Entries committed earlier in this batch are in the snapshot.
        Effects.CommittedTo = null;
        Effects.Committed.Clear();
        Effects.Restore = mark;
    }

    public void CommitTo(LogIndex index)
    {
        Invariant.Check(index >= Commit, "What is committed stays committed.");
        Invariant.Check(index <= Log.Last, "Only what is in the log is committed.");
        Commit = index;
    }

    public void Send(RaftMessage message) => Effects.Messages.Add(message);

    /// <summary>
    /// Sends when every write requested so far is durable. If the term has changed by then, a request is dropped, and a
    /// reply becomes a rejection with the new term.
    /// </summary>
    public void SendWhenDurable(RaftMessage message)
    {
        if (_durability.IsIdle)
        {
            Send(message);
        }
        else
        {
            _durability.HoldBack(message);
        }
    }

    public void End(RaftRequest request, RequestEnd end, LogIndex index = default) =>
        Effects.Ended.Add((request, end, index));

    /// <summary>
    /// A short random delay, so that servers that notice the same event rarely start elections together.
    /// </summary>
    public TimeSpan RandomSpread() => Options.CampaignSpread * Random.NextDouble();

    /// <summary>From one to two election timeouts, so that two servers seldom campaign at once.</summary>
    public TimeSpan RandomElectionTimeout() => Options.ElectionTimeout * (1 + Random.NextDouble());

    /// <remarks>
    /// Every bootstrapping server writes the same entry, even if another server's election has already raised the local
    /// term.
    /// </remarks>
    private void Bootstrap(BootstrapRequest request)
    {
        if (Log.Last > default(LogIndex) || request.Configuration.VoterCount == 0)
        {
            End(request, RequestEnd.Rejected);
            return;
        }

        if (Term == default)
        {
            SaveState(new HardState(new Term(1), null));
        }

        Append(ConfigurationCodec.FirstEntry(request.Configuration));
        var follower = new FollowerRole(this, leader: null, isStart: false);
        Become(follower);
        follower.CampaignSoon();
        End(request, RequestEnd.Confirmed);
    }

    private void Receive(RaftMessage message)
    {
        if (message.To != Self)
        {
            return; // Meant for a server that had this address before.
        }

        if (MessageCheck.TryReject(this, message))
        {
            return;
        }

        switch (message)
        {
            case RaftMessage.RequestVote request:
                Voting.Requested(this, request);
                return;
            case RaftMessage.VoteReply { IsPreVote: true } reply
                when Role is FollowerRole { HasSearched: true } follower:
                // Do not adopt the reply's term, because in a new term this server would vote at once.
                follower.ReceiveSearchReply(reply);
                return;
            case RaftMessage.VoteReply { IsPreVote: true, IsGranted: true } granted:
                Role.Receive(granted);
                return;
            case RaftMessage.AppendEntries append when append.Term < Term:
                // The reply's term makes a stale leader step down, for example after a partition.
                Send(FollowerRole.Rejection(this, append));
                return;
            case RaftMessage.Heartbeat heartbeat when heartbeat.Term < Term:
                Send(FollowerRole.ReplyTo(this, heartbeat, isSuccess: false));
                return;
        }

        if (message.Term > Term)
        {
            var isFromLeader = message is RaftMessage.AppendEntries or RaftMessage.Heartbeat;
            BecomeFollower(message.Term, isFromLeader ? message.From : null);
        }

        if (message.Term == Term)
        {
            Role.Receive(message);
        }
    }

    private void OnPersisted(ulong sequence)
    {
        if (_durability.Complete(sequence) is { } durable)
        {
            Log.Durable = LogIndex.Max(Log.Durable, durable);
        }

        Invariant.Check(Log.Durable <= Log.Last, "Only what is in the log is durable.");
        while (_durability.TryRelease(out var message))
        {
            if (message.Term == Term)
            {
                Send(message);
            }
            else if (message.ToRejection(Term) is { } rejection)
            {
                Send(rejection);
            }
        }

        Role.Persisted();
    }

    private void OnSnapshotTaken(SnapshotMark mark, int trailingLogs)
    {
        if (!mark.IsAfter(Snapshot.Index, Snapshot.Term))
        {
            return; // A leader's snapshot has come in between.
        }

        Invariant.Check(mark.Index <= Commit, "A snapshot covers committed entries only.");
        Snapshot = mark;
        var keepFrom = mark.Index.Value > (ulong)trailingLogs ? mark.Index.Plus(-trailingLogs) : default;
        if (keepFrom > Log.Previous)
        {
            Log.CompactTo(keepFrom);
            Write().Operations.Add(new LogOperation.CompactTo(keepFrom));
        }
    }

    private LogWrite Write()
    {
        Effects.Write ??= new LogWrite(_durability.Begin(Now));
        return Effects.Write;
    }
}
