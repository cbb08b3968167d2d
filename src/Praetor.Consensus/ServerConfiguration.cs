namespace Praetor.Consensus;

/// <summary>Whether a server counts towards the quorum. The numbers are HashiCorp Raft's.</summary>
public enum Suffrage : byte
{
    /// <summary>Votes, and its durable entries count towards commitment.</summary>
    Voter = 0,

    /// <summary>Receives the log, but does not count towards the quorum.</summary>
    NonVoter = 1,

    /// <summary>Deprecated in HashiCorp Raft, and treated as a non-voter.</summary>
    Staging = 2,
}

/// <summary>A server in the Raft configuration.</summary>
/// <param name="Id">The server's permanent ID.</param>
/// <param name="Address">Where it was last known to listen, host:port.</param>
/// <param name="Suffrage">Whether the server votes.</param>
public sealed record RaftServer(ServerId Id, string Address, Suffrage Suffrage);

/// <summary>The Raft peers, in the order in which they were added. Immutable.</summary>
/// <param name="Servers">All members; ids are unique.</param>
public sealed record ServerConfiguration(IReadOnlyList<RaftServer> Servers)
{
    /// <summary>The configuration of a server that has neither bootstrapped nor joined a cluster.</summary>
    public static ServerConfiguration Empty { get; } = new([]);

    /// <summary>The member of that id, or null.</summary>
    public RaftServer? Find(ServerId id)
    {
        foreach (var server in Servers)
        {
            if (server.Id == id)
            {
                return server;
            }
        }

        return null;
    }

    public bool IsVoter(ServerId id) => Find(id)?.Suffrage == Suffrage.Voter;

    public int VoterCount
    {
        get
        {
            var count = 0;
            foreach (var server in Servers)
            {
                count += server.Suffrage == Suffrage.Voter ? 1 : 0;
            }

            return count;
        }
    }

    public bool Equals(ServerConfiguration? other) => other is not null && Servers.SequenceEqual(other.Servers);

    public override int GetHashCode() => Servers.Aggregate(17, HashCode.Combine);
}
