namespace Praetor.Gossip.Tunnels;

/// <summary>
/// Reaches members by name, over connections that the pool's owner provides. Tunnels serve members whose addresses are
/// unreachable or overlap with those of other members. The remote side passes each connection to its pool. Any thread
/// may call this interface.
/// </summary>
public interface IPoolTunnels
{
    /// <summary>
    /// Whether all traffic to the member of this name goes through a tunnel. The name is empty if it is not known.
    /// </summary>
    bool LeadsTo(string node);

    /// <summary>Opens a connection for packets in one direction. The caller owns it.</summary>
    /// <exception cref="IOException">The member cannot be reached.</exception>
    ValueTask<Stream> DialForPacketsAsync(string node, CancellationToken cancellationToken);

    /// <summary>Opens a connection for one request and its response. The caller owns it.</summary>
    /// <exception cref="IOException">The member cannot be reached.</exception>
    ValueTask<Stream> DialForStreamAsync(string node, CancellationToken cancellationToken);
}
