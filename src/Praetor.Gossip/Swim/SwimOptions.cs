using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Swim;

/// <summary>The configuration of a node. Only the meta can change later.</summary>
internal sealed record SwimOptions
{
    /// <summary>The node's name, unique in the pool.</summary>
    public required string Name { get; init; }

    /// <summary>The address that the node advertises.</summary>
    public required GossipAddress Address { get; init; }

    /// <summary>The application's data about the node (Serf's tags) at the start.</summary>
    public byte[]? Meta { get; init; }

    /// <summary>The protocol versions that it supports.</summary>
    public ProtocolVersions Versions { get; init; } = ProtocolVersions.Serf;

    /// <summary>Intervals, timeouts and multipliers.</summary>
    public SwimProfile Profile { get; init; } = SwimProfile.Lan;

    /// <summary>
    /// The bytes that the label and encryption add to a packet; see <see cref="PacketCodec.Overhead"/>.
    /// </summary>
    public int PacketOverhead { get; init; }

    /// <summary>How many nodes the table may have; more are rejected. Same limit as for a push/pull.</summary>
    public int NodesMax { get; init; } = GossipLimits.PushPullNodesMax;
}
