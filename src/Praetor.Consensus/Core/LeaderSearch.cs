namespace Praetor.Consensus.Core;

/// <summary>
/// Finds out for a server that has just started that there is no leader whose lease could rely on it: every other voter
/// has said since the start that it neither leads nor follows. A majority would not do, because the one that is silent
/// may be the leader.
/// </summary>
/// <remarks>
/// The question is a pre-vote, which changes nothing at its receiver. Consul's servers never give the answer.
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

    /// <returns>True once: for the last answer that was missing, unless the search has stopped.</returns>
    public bool IsCompletedBy(RaftMessage.VoteReply reply) =>
        NextProbeAt != TimeSpan.MaxValue && reply.HasNoLeader && _leaderless.Add(reply.From) && !Pending.Any();

    public void Stop() => NextProbeAt = TimeSpan.MaxValue;
}
