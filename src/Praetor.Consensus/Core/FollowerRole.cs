using Praetor.Consensus.Driver;

namespace Praetor.Consensus.Core;

/// <summary>
/// A server that stores the entries of its leader, and starts an election when no leader sends anything for an election
/// timeout.
/// </summary>
internal sealed class FollowerRole : RoleState
{
    private readonly RaftCore _core;
    private readonly LeaderSearch? _search;
    private ServerId? _leader;
    private TimeSpan? _heardAt;
    private TimeSpan _campaignAt;

    // The log has every entry that the leader had committed at this time. Null until the log has first matched.
    private TimeSpan? _matchedAt;

    // The highest commit index that the leader has sent. On a slow link, entries arrive with an outdated commit index,
    // and only the heartbeats that overtake them have the current one.
    private LogIndex _leaderCommit;

    // While the log is catching up: a commit index of the leader that it lacks, and when that index was current.
    private (LogIndex Commit, TimeSpan At)? _goal;

    /// <param name="isStart">
    /// Whether the process has just restarted with existing Raft state. A leader's lease may still rely on this server
    /// not voting for an election timeout. The server therefore acts as if it had just heard from a leader, unless its
    /// <see cref="LeaderSearch"/> shows that there is none.
    /// </param>
    public FollowerRole(RaftCore core, ServerId? leader, bool isStart)
    {
        _core = core;
        _leader = leader;
        _heardAt = isStart || leader is not null ? core.Now : null;
        _search = isStart && !core.IsOnlyVoter && core.Configuration.IsVoter(core.Self) ? new LeaderSearch(core) : null;

        // The only voter campaigns as soon as it may, because no other server can lead.
        var earliest = core.AbstainsUntil > core.Now ? core.AbstainsUntil : core.Now;
        _campaignAt = leader is null && core.IsOnlyVoter ? earliest : core.Now + core.RandomElectionTimeout();
    }

    public override RaftRole Kind => RaftRole.Follower;

    public override ServerId? Leader => _leader;

    public override TimeSpan TickAt => _search?.NextProbeAt < _campaignAt ? _search.NextProbeAt : _campaignAt;

    public bool HasSearched => _search is not null;

    /// <summary>When the leader was last heard; null if never.</summary>
    public TimeSpan? HeardAt => _leader is null ? null : _heardAt;

    /// <summary>Null if this server knows no leader, or has not caught up since it became a follower.</summary>
    /// <remarks>
    /// A heartbeat does not show that the log matches the leader's log. A leader sends no more entries to a follower
    /// whose disk does not complete a write, or that needs a snapshot. All other followers get at least a probe in each
    /// idle interval.
    /// </remarks>
    public override TimeSpan? KeptUpAt
    {
        get
        {
            if (_matchedAt is null)
            {
                return null;
            }

            var probeOverdueAt = _matchedAt + 2 * _core.Options.IdleProbeInterval;
            var behindSince = _core.WritingSince < probeOverdueAt ? _core.WritingSince : probeOverdueAt;
            return behindSince < HeardAt ? behindSince : HeardAt;
        }
    }

    /// <summary>
    /// The committed entry that the leader's log contradicts, as it does after a split brain; zero if there is none.
    /// </summary>
    public LogIndex ContradictedIndex { get; private set; }

    public bool HeardWithin(TimeSpan span) => _heardAt is { } heardAt && _core.Now - heardAt < span;

    public void PostponeElection() => _campaignAt = _core.Now + _core.RandomElectionTimeout();

    /// <summary>
    /// Handles the exit of the leader's process. No lease relies on this server any more, so it starts an election
    /// early. The delay is random, because the other followers have noticed the exit too.
    /// </summary>
    public void LeaderEnded(ServerId leader)
    {
        if (_leader == leader)
        {
            (_leader, _heardAt) = (null, null);
            CampaignSoon();
        }
    }

    /// <summary>Schedules an early election, for when all servers learn at once that there is no leader.</summary>
    public void CampaignSoon() => _campaignAt = _core.IsOnlyVoter ? _core.Now : _core.Now + _core.RandomSpread();

    /// <summary>Ends the initial wait of an only voter, unless a leader has reached this server meanwhile.</summary>
    public void StopWaiting()
    {
        if (_leader is null && _core.IsOnlyVoter)
        {
            _campaignAt = _core.AbstainsUntil = _core.Now;
        }
    }

    public void ReceiveSearchReply(RaftMessage.VoteReply reply)
    {
        if (_search?.IsCompletedBy(reply) == true)
        {
            // The servers start their elections one after another. A starting process is slow, and overlapping
            // elections can cost an election timeout.
            var place = _core
                .Configuration.Servers.TakeWhile(it => it.Id != _core.Self)
                .Count(static it => it.Suffrage == Suffrage.Voter);
            _heardAt = null;
            _campaignAt = _core.Now + _core.RandomSpread() + (_core.Options.ElectionTimeout / 16 * place);
        }
    }

    public override void Tick()
    {
        _search?.Tick();
        if (_core.Now < _campaignAt)
        {
            return;
        }

        if (!_core.Configurations.MayLead(_core.Self) || _core.Now < _core.AbstainsUntil)
        {
            // This server starts no election. It forgets the silent leader, so that clients see that there is none.
            _leader = null;
            PostponeElection();
            return;
        }

        _core.Become(new CandidateRole(_core, isPreVote: !_core.IsOnlyVoter, isTransfer: false));
    }

    public override void Receive(RaftMessage message)
    {
        switch (message)
        {
            case RaftMessage.Heartbeat heartbeat:
                Heard(heartbeat.From);
                _leaderCommit = LogIndex.Max(_leaderCommit, heartbeat.LeaderCommit);
                _core.Send(ReplyTo(_core, heartbeat, isSuccess: true));
                break;
            case RaftMessage.AppendEntries append:
                Heard(append.From);
                Append(append);
                break;
            case RaftMessage.TimeoutNow when _core.Configurations.MayLead(_core.Self):
                _core.Become(new CandidateRole(_core, isPreVote: false, isTransfer: true));
                break;
            default:
                break; // Late replies to requests from an earlier role.
        }
    }

    /// <summary>
    /// Records a message from the current leader. The caller has checked the <see cref="LeaderClaim"/>.
    /// </summary>
    public void Heard(ServerId leader)
    {
        _leader = leader;
        _heardAt = _core.Now;
        _search?.Stop();
        PostponeElection();
    }

    /// <summary>Builds the reply to a heartbeat from the current leader or from a former one.</summary>
    public static RaftMessage.HeartbeatReply ReplyTo(RaftCore core, RaftMessage.Heartbeat heartbeat, bool isSuccess) =>
        new(core.Self, heartbeat.From, core.Term)
        {
            IsSuccess = isSuccess,
            Round = heartbeat.Round,
            Objects = core.Objection == core.Term,
            ReplyTo = heartbeat.ReplyTo,
        };

    /// <summary>
    /// Builds the rejection of entries that do not match this log, or that come from a former leader.
    /// </summary>
    public static RaftMessage.AppendReply Rejection(RaftCore core, RaftMessage.AppendEntries append) =>
        new(core.Self, append.From, core.Term)
        {
            IsSuccess = false,
            Index = append.Previous,
            LastLog = core.Log.LastUpTo(append.PreviousTerm, append.Previous),
            ReplyTo = append.ReplyTo,
        };

    /// <remarks>
    /// 1. The previous entry must match, or the request is rejected (Raft paper, 5.3). Entries that the snapshot covers
    ///    count as matching, unless the leader's entry has a later term.
    /// 2. Entries that the log already has are skipped. Only a real conflict truncates the log, because a delayed
    ///    message must not remove entries that were acknowledged since.
    /// 3. The commit index advances only as far as this message proves that the logs match.
    /// 4. The reply is sent when the entries are durable.
    /// A sender that lacks a committed entry has lost data or is not the leader. Its entries are rejected, because
    /// committed entries are never truncated.
    /// </remarks>
    private void Append(RaftMessage.AppendEntries append)
    {
        var log = _core.Log;
        if (ContradictsSnapshot(append))
        {
            RejectContradiction(append, LogIndex.Min(append.Last, log.Previous));
            return;
        }

        if (append.Previous >= log.Previous && log.TermAt(append.Previous) != append.PreviousTerm)
        {
            if (append.Previous <= _core.Commit)
            {
                RejectContradiction(append, append.Previous);
            }
            else
            {
                _core.Send(Rejection(_core, append));
            }

            return;
        }

        foreach (var entry in append.Entries)
        {
            if (entry.Index < log.Previous || log.TermAt(entry.Index) == entry.Term)
            {
                continue;
            }

            // This can be true only for the first new entry, because the terms of later entries never decrease.
            if (entry.Index <= _core.Commit || entry.Term < log.TermAt(entry.Index.Previous))
            {
                RejectContradiction(append, entry.Index);
                return;
            }

            if (entry.Index <= log.Last)
            {
                _core.TruncateFrom(entry.Index);
            }

            _core.Append(entry);
        }

        var proven = LogIndex.Min(append.LeaderCommit, append.Last);
        if (proven > _core.Commit)
        {
            _core.CommitTo(proven);
        }

        NoteProgress(append);
        if (append.Last >= ContradictedIndex)
        {
            ContradictedIndex = default;
        }

        _core.SendWhenDurable(
            new RaftMessage.AppendReply(_core.Self, append.From, _core.Term)
            {
                IsSuccess = true,
                Index = append.Last,
                LastLog = log.Last,
                ReplyTo = append.ReplyTo,
            }
        );
    }

    private void NoteProgress(RaftMessage.AppendEntries append)
    {
        _leaderCommit = LogIndex.Max(_leaderCommit, append.LeaderCommit);
        if (append.Last >= _leaderCommit)
        {
            _matchedAt = _core.Now;
            _goal = null;
        }
        else if (_goal is null || append.Last >= _goal.Value.Commit)
        {
            _matchedAt = _goal?.At ?? _matchedAt;
            _goal = (_leaderCommit, _core.Now);
        }
    }

    /// <summary>
    /// Terms never decrease within a log, so it is enough to check the last entry of the message that the snapshot
    /// covers.
    /// </summary>
    private bool ContradictsSnapshot(RaftMessage.AppendEntries append)
    {
        var log = _core.Log;
        if (append.Previous > log.Previous)
        {
            return false;
        }

        var covered = (int)(LogIndex.Min(append.Last, log.Previous).Value - append.Previous.Value);
        return (covered == 0 ? append.PreviousTerm : append.Entries[covered - 1].Term) > log.PreviousTerm;
    }

    private void RejectContradiction(RaftMessage.AppendEntries append, LogIndex index)
    {
        if (_core.MayHoldLostRestore)
        {
            _core.Effects.Rejections.Add(
                (
                    append.From,
                    $"its entry {index} contradicts this server's snapshot, which ends with entry {_core.Commit}. "
                        + "This server received a snapshot restore, but the cluster continued without that restore. "
                        + "This server stores no entries until the leader sends a newer snapshot, "
                        + "which requires a quorum without this server. If writes fail, start the servers that are down, "
                        + "with their data. If that is impossible, or the leader runs Consul, "
                        + "see \"A restore was interrupted\" in docs/howto/recover-a-cluster.md"
                )
            );
            _core.Send(Rejection(_core, append) with { ContradictedTerm = _core.Log.PreviousTerm });
            return;
        }

        ContradictedIndex = index;
        MessageCheck.Reject(
            _core,
            append,
            $"its entry {index} contradicts what is committed here up to {_core.Commit}. If it is the leader, the cluster has two histories "
                + "(split brain), for example because a copy of a server was started. Do not restart any server yet. See \"The cluster has two "
                + "histories\" in docs/howto/recover-a-cluster.md"
        );
    }
}
