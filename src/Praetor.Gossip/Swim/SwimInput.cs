using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Swim;

/// <summary>Everything that can happen to a <see cref="SwimCore"/>.</summary>
internal abstract record SwimInput
{
    /// <summary>Time has passed: comes at <see cref="SwimCore.NextDeadline"/>, or before.</summary>
    internal sealed record Tick : SwimInput
    {
        public static readonly Tick Instance = new();
    }

    internal sealed record PacketReceived(GossipAddress From, IReadOnlyList<SwimMessage> Messages) : SwimInput;

    /// <summary>
    /// A message on a stream that another node opened. If it needs an answer, that is in
    /// <see cref="SwimEffects.Responses"/> of the same step under the ticket; else the stream is closed.
    /// </summary>
    internal sealed record StreamRequested(long Ticket, SwimMessage Message) : SwimInput;

    /// <summary>
    /// A response has arrived on a stream that this node opened for <see cref="SwimEffects.Streams"/>.
    /// </summary>
    internal sealed record StreamResponseReceived(long Stream, SwimMessage Message) : SwimInput;

    /// <summary>A stream of <see cref="SwimEffects.Streams"/> ends without an answer.</summary>
    internal sealed record StreamFailed(long Stream, string Reason) : SwimInput
    {
        /// <summary>
        /// Whether the address was vacant or silent; false after a local error. The kernel also accepts a connection
        /// for a process that is stalled.
        /// </summary>
        public bool IsDialFailure { get; init; }
    }

    /// <summary>Exchange everything with the node at an address. Ends in <see cref="SwimEffects.Joins"/>.</summary>
    /// <param name="Request">The caller's number for it.</param>
    /// <param name="Address">Where.</param>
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
