using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Swim;

/// <summary>
/// What the driver must do after a step. The object is reused between steps. The order within each list matters, but
/// the lists may be processed in any order.
/// </summary>
internal sealed class SwimEffects
{
    /// <summary>Packets to send. One that cannot be sent counts as lost on the network.</summary>
    public List<PacketSend> Packets { get; } = [];

    /// <summary>The streams that the driver is to open.</summary>
    public List<StreamOpen> Streams { get; } = [];

    /// <summary>Responses to send on streams that other nodes opened.</summary>
    public List<StreamResponse> Responses { get; } = [];

    /// <summary>Joins that have ended.</summary>
    public List<JoinEnd> Joins { get; } = [];

    /// <summary>Events for the log.</summary>
    public List<SwimNotice> Notices { get; } = [];

    /// <summary>Measurements for the metrics, including those of Serf's core.</summary>
    public List<GossipMeasurement> Measurements { get; } = [];

    public void Clear()
    {
        Measurements.Clear();
        Packets.Clear();
        Streams.Clear();
        Responses.Clear();
        Joins.Clear();
        Notices.Clear();
    }
}

/// <summary>A packet of encoded messages.</summary>
/// <param name="To">The receiver's address.</param>
/// <param name="Messages">Between 1 and 255 messages.</param>
/// <param name="WithChecksum">Whether the receiver is known to understand checksums.</param>
internal sealed record PacketSend(GossipAddress To, IReadOnlyList<ReadOnlyMemory<byte>> Messages, bool WithChecksum)
{
    /// <summary>The receiver's name, by which a tunnel finds it; empty if it is not known.</summary>
    public string Node { get; init; } = "";
}

/// <summary>A stream to open. The driver reports its outcome: a response, or a failure.</summary>
/// <param name="Stream">The core's ID for the stream.</param>
/// <param name="To">The address to dial.</param>
/// <param name="Message">The message to send, in a stream's encoding.</param>
/// <param name="Timeout">The timeout for the dial, the request and the response together.</param>
internal sealed record StreamOpen(long Stream, GossipAddress To, byte[] Message, TimeSpan Timeout)
{
    /// <inheritdoc cref="PacketSend.Node"/>
    public string Node { get; init; } = "";
}

/// <summary>The response to send on a stream that another node opened.</summary>
internal sealed record StreamResponse(long Ticket, byte[] Message);

/// <summary>The result of a join. The error is null on success.</summary>
internal sealed record JoinEnd(long Request, string? Error);

/// <summary>An event about a node, for the log.</summary>
internal sealed record SwimNotice(SwimNoticeKind Kind, string Node, string Detail = "");

/// <summary>The kinds of events for the log.</summary>
internal enum SwimNoticeKind
{
    /// <summary>This node found that another does not respond.</summary>
    Suspected,

    /// <summary>A suspicion has timed out in this node; the detail has the number of confirmations.</summary>
    DeclaredDead,

    /// <summary>
    /// This node refuted a claim about itself. The node is the accuser, empty if unknown; the detail is the kind of
    /// message.
    /// </summary>
    Refuted,

    /// <summary>A node responds over streams but not to packets: a firewall may drop UDP.</summary>
    OnlyStreamsPass,

    /// <summary>Two nodes use the same name.</summary>
    NameConflict,

    /// <summary>A node was not admitted because a living one has its ID; the detail has the ID and that node.</summary>
    IdConflict,

    /// <summary>A push/pull was rejected; the detail has the reason.</summary>
    MergeRejected,

    /// <summary>The table of nodes is full.</summary>
    TooManyNodes,
}
