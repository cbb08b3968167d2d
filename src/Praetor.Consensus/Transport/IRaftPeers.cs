namespace Praetor.Consensus.Transport;

/// <summary>
/// What gossip knows of the other servers of the group. Implemented by the executable; called by the core's loop, so it
/// must not wait.
/// </summary>
public interface IRaftPeers
{
    /// <summary>What is known of a server; null if gossip does not know it.</summary>
    /// <param name="server">Its ID, which several members may claim.</param>
    /// <param name="address">
    /// Its address in the group's configuration, or null. A living member there counts before all others.
    /// </param>
    RaftPeer? Find(ServerId server, string? address);
}

/// <summary>What gossip knows of a server.</summary>
/// <param name="Address">
/// Host and port of its server port now. A server that came back at another address is reached there before the group's
/// configuration says so; if all of them have, no leader could be elected otherwise.
/// </param>
/// <param name="IsAlive">Whether it is a member that has not failed or left.</param>
/// <param name="SupportsPreVote">
/// Whether it announces pre-vote. Consul 1.16 does not, and closes the connection when it is asked.
/// </param>
public readonly record struct RaftPeer(string Address, bool IsAlive, bool SupportsPreVote);
