using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Serf;

/// <summary>Everything that can happen to a <see cref="SerfCore"/>.</summary>
internal abstract record SerfInput
{
    /// <summary>An input of memberlist's core: time, packets and streams.</summary>
    internal sealed record Swim(SwimInput Input) : SerfInput
    {
        public static Swim Tick { get; } = new(SwimInput.Tick.Instance);
    }

    /// <summary>
    /// Join the pool of the node at an address. The result appears in <see cref="SwimEffects.Joins"/>.
    /// </summary>
    /// <param name="Request">The caller's ID for this join. It must not be negative.</param>
    /// <param name="Address">The node's gossip address.</param>
    /// <param name="IgnoresOldEvents">Whether events from before the join are ignored.</param>
    internal sealed record Join(long Request, GossipAddress Address, bool IgnoresOldEvents) : SerfInput
    {
        /// <inheritdoc cref="PacketSend.Node"/>
        public string Node { get; init; } = "";
    }

    /// <summary>Leave the pool. <see cref="SerfCore.HasLeft"/> is true when that is done.</summary>
    internal sealed record Leave : SerfInput;

    /// <summary>A failed member will not come back.</summary>
    /// <param name="Node">The name of the member.</param>
    /// <param name="Prune">Whether all members remove it from their lists at once.</param>
    internal sealed record ForceLeave(string Node, bool Prune) : SerfInput;

    internal sealed record SetTags(IReadOnlyDictionary<string, string> Tags) : SerfInput;

    /// <summary>Changes one tag. The function maps the old value to the new one, and null means no tag.</summary>
    internal sealed record ChangeTag(string Name, Func<string?, string?> Change) : SerfInput;

    /// <summary>Broadcast a user event.</summary>
    internal sealed record FireEvent(string Name, byte[]? Payload, bool Coalesces) : SerfInput;

    /// <summary>
    /// Sends a query to all or some members. The responses arrive in <see cref="SerfEffects.Events"/>.
    /// </summary>
    internal sealed record StartQuery(long Request, string Name, byte[]? Payload) : SerfInput
    {
        public IReadOnlyList<byte[]>? Filters { get; init; }

        public bool WantsAcks { get; init; }

        public byte RelayFactor { get; init; }

        /// <summary>Null for the default, which grows with the pool.</summary>
        public TimeSpan? Timeout { get; init; }
    }

    /// <summary>Reports that changed keys were written to disk, or the error that prevented the write.</summary>
    internal sealed record KeysKept(QueryTicket Ticket, string? Error) : SerfInput;

    /// <summary>Responds to a query that this node has received.</summary>
    internal sealed record Response(QueryTicket Ticket, byte[]? Payload) : SerfInput;
}
