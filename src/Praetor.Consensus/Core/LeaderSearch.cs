namespace Praetor.Consensus.Core;

/// <summary>
/// Lets a server that has just started verify that no leader's lease relies on it. Every other voter must report that
/// it knows no leader. A majority is not enough, because a silent server may be the leader.
/// </summary>
/// <remarks>
/// The request is a pre-vote, which has no side effects. Consul's servers never report that they know no leader.
/// </remarks>
internal sealed class LeaderSearch(RaftCore core)
{
    private readonly SortedSet<ServerId> _leaderless = new(ServerId.Ordinal);
    private readonly TimeSpan _endsAt = core.Now + core.Options.ElectionTimeout;

    public TimeSpan NextProbeAt { get; private set; } = core.Now + core.Options.ProbeInterval;

    private IEnumerable<ServerId> Pending =>
        from server in core.Configuration.Servers
        where server.Suffrage == Suffrage.Voter && server.Id != core.Self && !_leaderless.Contains(server.Id)
        select server.Id;

    public void Tick()
    {
        if (core.Now >= _endsAt)
        {
            Stop();
        }
        else if (core.Now >= NextProbeAt)
        {
            NextProbeAt = core.Now + core.Options.ProbeInterval;
            foreach (var voter in Pending)
            {
                core.Send(Voting.Request(core, voter, isPreVote: true, isTransfer: false));
            }
        }
    }

    /// <returns>True only for the last missing reply, and only if the search is still running.</returns>
    public bool IsCompletedBy(RaftMessage.VoteReply reply) =>
        NextProbeAt != TimeSpan.MaxValue && reply.HasNoLeader && _leaderless.Add(reply.From) && !Pending.Any();

    public void Stop() => NextProbeAt = TimeSpan.MaxValue;
}
