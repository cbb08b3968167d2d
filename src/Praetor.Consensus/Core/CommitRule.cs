namespace Praetor.Consensus.Core;

/// <summary>Quorum calculations over the voters of a configuration.</summary>
internal static class CommitRule
{
    /// <summary>The quorum size for a number of voters.</summary>
    public static int Majority(int voters) => voters / 2 + 1;

    /// <summary>
    /// The largest value that a majority of the voters has reached. A voter that never responded counts as zero.
    /// </summary>
    /// <param name="configuration">The latest configuration in the log; non-voters in it do not count.</param>
    /// <param name="reached">Returns a voter's value, such as its match index or its heartbeat round.</param>
    /// <returns>Zero when there is no voter.</returns>
    public static ulong ReachedByMajority(ServerConfiguration configuration, Func<ServerId, ulong> reached)
    {
        var voters = configuration.VoterCount;
        if (voters == 0)
        {
            return 0;
        }

        Span<ulong> values = voters <= 16 ? stackalloc ulong[voters] : new ulong[voters];
        var count = 0;
        foreach (var server in configuration.Servers)
        {
            if (server.Suffrage == Suffrage.Voter)
            {
                values[count++] = reached(server.Id);
            }
        }

        values.Sort();
        return values[voters - Majority(voters)];
    }

    /// <summary>Whether the voters of a set are a majority of the configuration.</summary>
    public static bool IsMajority(ServerConfiguration configuration, Func<ServerId, bool> agrees) =>
        ReachedByMajority(configuration, id => agrees(id) ? 1UL : 0UL) == 1;

    /// <summary>
    /// Whether a log is at least as up to date as another. The last terms are compared first, then the last indexes
    /// (Raft paper, 5.4.1).
    /// </summary>
    public static bool IsUpToDate(Term lastTerm, LogIndex lastIndex, Term otherLastTerm, LogIndex otherLastIndex) =>
        lastTerm > otherLastTerm || (lastTerm == otherLastTerm && lastIndex >= otherLastIndex);
}
