using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Swim;

/// <summary>Everything that can happen to a <see cref="SwimCore"/>.</summary>
internal abstract record SwimInput
{
    /// <summary>
    /// Lets the core run its timers. The driver sends it at <see cref="SwimCore.NextDeadline"/>, and may send it
    /// earlier.
    /// </summary>
    internal sealed record Tick : SwimInput
    {
        public static readonly Tick Instance = new();
    }

    internal sealed record PacketReceived(GossipAddress From, IReadOnlyList<SwimMessage> Messages) : SwimInput;

    /// <summary>
    /// A message on a stream that another node opened. The same step adds any response to
    /// <see cref="SwimEffects.Responses"/> with this ticket. If there is no response, the stream is closed.
    /// </summary>
    internal sealed record StreamRequested(long Ticket, SwimMessage Message) : SwimInput;

    /// <summary>
    /// A response has arrived on a stream that this node opened for <see cref="SwimEffects.Streams"/>.
    /// </summary>
    internal sealed record StreamResponseReceived(long Stream, SwimMessage Message) : SwimInput;

    /// <summary>A stream of <see cref="SwimEffects.Streams"/> failed before a response arrived.</summary>
    internal sealed record StreamFailed(long Stream, string Reason) : SwimInput
    {
        /// <summary>
        /// Whether the dial found the address vacant or timed out. It is false after a local error. A stalled process
        /// does not cause a dial failure, because its kernel still accepts connections.
        /// </summary>
        public bool IsDialFailure { get; init; }
    }

    /// <summary>
    /// Joins a pool by a push/pull with one of its nodes. The result appears in <see cref="SwimEffects.Joins"/>.
    /// </summary>
    /// <param name="Request">The caller's ID for this join.</param>
    /// <param name="Address">The node's gossip address.</param>
    internal sealed record Join(long Request, GossipAddress Address) : SwimInput
    {
        /// <inheritdoc cref="PacketSend.Node"/>
        public string Node { get; init; } = "";
    }

    /// <summary>
    /// Leave the pool. <see cref="SwimCore.HasLeft"/> is true when the leave message was sent often enough.
    /// </summary>
    internal sealed record Leave : SwimInput;

    /// <summary>Change the meta of this node.</summary>
    /// <param name="Meta">At most <see cref="GossipLimits.MetaBytesMax"/> bytes.</param>
    internal sealed record UpdateMeta(byte[]? Meta) : SwimInput;
}
