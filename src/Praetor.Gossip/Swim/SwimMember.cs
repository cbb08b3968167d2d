using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Swim;

/// <summary>A node of the pool, as the application sees it.</summary>
internal sealed record SwimMember(string Name, GossipAddress Address, NodeState State)
{
    public byte[]? Meta { get; init; }

    public ProtocolVersions Versions { get; init; }
}

/// <summary>The core's record of a node. It is immutable, so that several tables can share it.</summary>
internal sealed record SwimNode(string Name)
{
    public GossipAddress Address { get; init; }

    public byte[]? Meta { get; init; }

    public ProtocolVersions Versions { get; init; } = ProtocolVersions.Bare;

    public uint Incarnation { get; init; }

    public NodeState State { get; init; } = NodeState.Dead;

    /// <summary>When the node entered its current state.</summary>
    public TimeSpan ChangedAt { get; init; }

    /// <summary>
    /// The alive claim of a successor at another address. It is kept even if the old address turns out to be in use, so
    /// that the check is not repeated.
    /// </summary>
    public SwimMessage.Alive? Move { get; init; }

    public bool IsGone => State is NodeState.Dead or NodeState.Left;

    public SwimMember ToMember() => new(Name, Address, State) { Meta = Meta, Versions = Versions };

    public SwimMessage.Alive ToAlive() => new(Incarnation, Name, Address) { Meta = Meta, Versions = Versions };

    /// <summary>
    /// Returns a copy with this state and incarnation. The time of the change is updated only if the state differs.
    /// </summary>
    public SwimNode In(NodeState state, uint incarnation, TimeSpan now) =>
        this with
        {
            State = state,
            Incarnation = incarnation,
            ChangedAt = state == State ? ChangedAt : now,
        };
}
