using Microsoft.Extensions.Logging;
using Praetor.Foundation.Network;
using Praetor.Gossip.Tunnels;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Pool;

/// <summary>
/// Routes packets and streams to a member's address, or through a tunnel if one leads to that member.
/// </summary>
internal sealed class PoolPaths(string pool, PoolSeams seams, ILogger logger)
{
    private IPoolTunnels? _tunnels;

    /// <summary>Null for a pool without tunnels.</summary>
    public PacketTunnels? Packets { get; private set; }

    /// <summary>Enables tunnels. Call it before the pool's loops start.</summary>
    public void Use(IPoolTunnels tunnels) =>
        (_tunnels, Packets) = (tunnels, new PacketTunnels(tunnels, pool, seams.Time, logger));

    /// <inheritdoc cref="ITransport.TrySend"/>
    public bool TrySend(ReadOnlySpan<byte> packet, GossipAddress to, string node) =>
        Packets is not null && _tunnels?.LeadsTo(node) == true
            ? Packets.TrySend(packet, node)
            : seams.Transport.TrySend(packet, to.ToEndPoint());

    /// <inheritdoc cref="ITransport.DialAsync"/>
    public ValueTask<ITransportConnection> DialAsync(
        GossipAddress to,
        string node,
        CancellationToken cancellationToken
    ) =>
        _tunnels is { } tunnels && tunnels.LeadsTo(node)
            ? DialAsync(tunnels, to, node, cancellationToken)
            : seams.Transport.DialAsync(to.ToEndPoint(), cancellationToken);

    private static async ValueTask<ITransportConnection> DialAsync(
        IPoolTunnels tunnels,
        GossipAddress to,
        string node,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return new TunnelConnection(await tunnels.DialForStreamAsync(node, cancellationToken), to.ToEndPoint());
        }
        catch (IOException unreachable)
        {
            throw new TransportException(unreachable.Message, unreachable);
        }
    }
}
