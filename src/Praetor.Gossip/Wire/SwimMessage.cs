using System.Net;

namespace Praetor.Gossip.Wire;

/// <summary>
/// A message between memberlist's nodes. <see cref="Ping"/>, <see cref="Ack"/>, <see cref="User"/> go
/// over streams too, and <see cref="PushPull"/> and <see cref="Error"/> only there.
/// </summary>
internal abstract record SwimMessage
{
    private SwimMessage() { }

    /// <summary>Checks whether a node responds.</summary>
    /// <param name="Sequence">The number that the ack repeats.</param>
    /// <param name="Node">The name of the node: another node that took over the address does not respond.</param>
    internal sealed record Ping(uint Sequence, string Node) : SwimMessage
    {
        public PingSource Source { get; init; }
    }

    /// <summary>Asks a node to ping another.</summary>
    /// <param name="Sequence">The number that the ack or nack repeats.</param>
    /// <param name="Target">Where the other node is.</param>
    /// <param name="Node">The other node's name.</param>
    internal sealed record IndirectPing(uint Sequence, GossipAddress Target, string Node) : SwimMessage
    {
        /// <summary>Whether to send a nack if the other node does not respond.</summary>
        public bool WantsNack { get; init; }

        public PingSource Source { get; init; }
    }

    /// <summary>The response to a ping, direct or relayed.</summary>
    /// <param name="Sequence">The sequence number of the ping.</param>
    /// <param name="Payload">Application data that fits into a packet, or null.</param>
    internal sealed record Ack(uint Sequence, byte[]? Payload) : SwimMessage;

    /// <summary>Tells the sender of an indirect ping that the target did not respond to the helper.</summary>
    internal sealed record Nack(uint Sequence) : SwimMessage;

    /// <summary>Claims that a node does not respond.</summary>
    internal sealed record Suspect(uint Incarnation, string Node, string From) : SwimMessage;

    /// <summary>Claims that a node is alive, with its address, meta and versions.</summary>
    internal sealed record Alive(uint Incarnation, string Node, GossipAddress Address) : SwimMessage
    {
        public byte[]? Meta { get; init; }

        public ProtocolVersions? Versions { get; init; }
    }

    /// <summary>Claims that a node is dead or, if it comes from the node itself, has left.</summary>
    internal sealed record Dead(uint Incarnation, string Node, string From) : SwimMessage;

    /// <summary>A message of the layer above, which SWIM carries without reading it.</summary>
    internal sealed record User(ReadOnlyMemory<byte> Payload) : SwimMessage;

    /// <summary>The full state of a node.</summary>
    internal sealed record PushPull(bool IsJoin, IReadOnlyList<PushPullNode> Nodes, byte[] UserState) : SwimMessage;

    /// <summary>Why a stream's request was rejected.</summary>
    internal sealed record Error(string Text) : SwimMessage;
}

/// <summary>
/// Where to send the ack for a ping. If the address or the port is missing, the ack goes to the packet's source.
/// </summary>
internal readonly record struct PingSource(IPAddress? Address, ushort Port, string? Node);

/// <summary>A node in a push/pull.</summary>
internal sealed record PushPullNode(string Name, GossipAddress Address, uint Incarnation, NodeState State)
{
    public byte[]? Meta { get; init; }

    public ProtocolVersions? Versions { get; init; }
}

/// <summary>The state of a node; the numbers are those on the wire.</summary>
internal enum NodeState
{
    Alive = 0,
    Suspect = 1,
    Dead = 2,
    Left = 3,
}
