using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;

namespace Praetor.Consensus.Core;

/// <summary>A server that runs an election: first a pre-vote, then the real vote.</summary>
internal sealed class CandidateRole : RoleState
{
    private readonly RaftCore _core;
    private readonly bool _isPreVote;
    private readonly bool _isTransfer;
    private readonly int _attempt;
    private readonly SortedSet<ServerId> _granted = new(ServerId.Ordinal);
    private readonly SortedSet<ServerId> _withoutLog = new(ServerId.Ordinal);
    private readonly SortedSet<ServerId> _rejected = new(ServerId.Ordinal);
    private ulong _ownVoteSequence;
    private TimeSpan _giveUpAt;

    /// <param name="isPreVote">
    /// In a pre-vote, the term stays unchanged until a majority would vote for this server (thesis, 9.6).
    /// </param>
    /// <param name="isTransfer">The leader requested this election, so no pre-vote is needed.</param>
    /// <param name="attempt">How often this server has lost an election since it last knew a leader.</param>
    public CandidateRole(RaftCore core, bool isPreVote, bool isTransfer, int attempt = 0)
    {
        _attempt = attempt;
        _core = core;
        _isPreVote = isPreVote;
        _isTransfer = isTransfer;
    }

    public override RaftRole Kind => _isPreVote ? RaftRole.PreCandidate : RaftRole.Candidate;

    public override ServerId? Leader => null;

    public override TimeSpan TickAt => _giveUpAt;

    public override void Enter()
    {
        _giveUpAt = _core.Now + _core.RandomElectionTimeout();
        if (_isPreVote)
        {
            _granted.Add(_core.Self);
        }
        else
        {
            // The candidate counts its own vote, and sends its requests, only when that vote is on disk.
            _core.SaveState(new HardState(_core.Term.Next, _core.Self));
            _ownVoteSequence = _core.LastSequence;
        }

        foreach (var server in _core.Configuration.Servers)
        {
            if (server.Suffrage == Suffrage.Voter && server.Id != _core.Self)
            {
                RequestVote(server.Id);
            }
        }
    }

    public override void Tick()
    {
        if (_core.Now >= _giveUpAt)
        {
            _core.Become(new CandidateRole(_core, isPreVote: !_core.IsOnlyVoter, isTransfer: false, _attempt + 1));
        }
    }

    public override void Receive(RaftMessage message)
    {
        switch (message)
        {
            case RaftMessage.VoteReply reply when reply.IsPreVote == _isPreVote && reply.IsGranted:
                if (reply.Term == (_isPreVote ? _core.Term.Next : _core.Term))
                {
                    _granted.Add(reply.From);
                    if (reply.HasNoLog)
                    {
                        _withoutLog.Add(reply.From);
                    }

                    Count();
                }

                break;
            case RaftMessage.VoteReply reply when reply.IsPreVote == _isPreVote && !reply.IsGranted:
                Rejected(reply.From);
                break;
            case RaftMessage.AppendEntries or RaftMessage.Heartbeat:
                // Another server has won the election of this term.
                _core.BecomeFollower(message.Term, message.From);
                _core.Role.Receive(message);
                break;
            default:
                break;
        }
    }

    public override void Persisted()
    {
        if (!_isPreVote && _core.PersistedSequence >= _ownVoteSequence && _granted.Add(_core.Self))
        {
            Count();
        }
    }

    /// <summary>
    /// Schedules an early retry, with backoff, if the remaining voters cannot form a majority. A split vote then costs
    /// milliseconds instead of an election timeout.
    /// </summary>
    private void Rejected(ServerId voter)
    {
        _rejected.Add(voter);
        if (CommitRule.IsMajority(_core.Configuration, id => !_rejected.Contains(id) && id != _core.EndedLeader))
        {
            return;
        }

        var retryAt = _core.Now + _core.RandomSpread() * (1 << Math.Min(_attempt, 10));
        _giveUpAt = retryAt < _giveUpAt ? retryAt : _giveUpAt;
    }

    private void RequestVote(ServerId voter)
    {
        var request = Voting.Request(_core, voter, _isPreVote, _isTransfer);
        if (_isPreVote)
        {
            _core.Send(request);
        }
        else
        {
            _core.SendWhenDurable(request);
        }
    }

    /// <summary>
    /// A voter that has lost its data may have held the only other copy of a committed entry, and would elect a server
    /// that lacks it. Its vote therefore counts only in a unanimous election, which proves that no voter has a newer
    /// log.
    /// </summary>
    private bool IsElected() =>
        CommitRule.IsMajority(_core.Configuration, id => _granted.Contains(id) && !_withoutLog.Contains(id))
        || _core.Configuration.Servers.All(it => it.Suffrage != Suffrage.Voter || _granted.Contains(it.Id));

    private void Count()
    {
        if (!IsElected())
        {
            return;
        }

        if (_isPreVote)
        {
            _core.Become(new CandidateRole(_core, isPreVote: false, isTransfer: false, _attempt));
        }
        else
        {
            _core.Become(new LeaderRole(_core));
        }
    }
}
