namespace Praetor.Gossip.Tunnels;

/// <summary>
/// Reaches members by their names, over connections that the pool's owner provides: for members whose addresses cannot
/// be reached, and may even be those of other members. The other side hands each connection to its pool. From any
/// thread.
/// </summary>
public interface IPoolTunnels
{
    /// <summary>
    /// Whether all that is sent to the member of this name goes through a tunnel. The name is empty if it is not known.
    /// </summary>
    bool LeadsTo(string node);

    /// <summary>Opens a connection for packets in one direction. The caller owns it.</summary>
    /// <exception cref="IOException">The member cannot be reached.</exception>
    ValueTask<Stream> DialForPacketsAsync(string node, CancellationToken cancellationToken);

    /// <summary>Opens a connection for one request and its answer. The caller owns it.</summary>
    /// <exception cref="IOException">The member cannot be reached.</exception>
    ValueTask<Stream> DialForStreamAsync(string node, CancellationToken cancellationToken);
}
