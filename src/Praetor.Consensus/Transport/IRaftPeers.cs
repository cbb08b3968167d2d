namespace Praetor.Consensus.Transport;

/// <summary>
/// Provides gossip's information about the other servers. The executable implements it. The core's loop calls it, so it
/// must not block.
/// </summary>
public interface IRaftPeers
{
    /// <summary>What is known of a server; null if gossip does not know it.</summary>
    /// <param name="server">Its ID, which several members may claim.</param>
    /// <param name="address">
    /// The server's address in the Raft configuration, or null. A live member at that address takes precedence.
    /// </param>
    RaftPeer? Find(ServerId server, string? address);
}

/// <summary>What gossip knows of a server.</summary>
/// <param name="Address">
/// The current host and server port. A server that restarts at a new address is reached there before the Raft
/// configuration is updated. Otherwise, no leader could be elected after all servers have moved.
/// </param>
/// <param name="IsAlive">Whether it is a member that has not failed or left.</param>
/// <param name="SupportsPreVote">
/// Whether it announces pre-vote. Consul 1.16 does not, and closes the connection when it is asked.
/// </param>
public readonly record struct RaftPeer(string Address, bool IsAlive, bool SupportsPreVote);
