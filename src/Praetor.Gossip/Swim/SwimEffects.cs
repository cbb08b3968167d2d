using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Swim;

/// <summary>
/// What the driver must do after a step. Reused between steps; order within a list matters, between them not.
/// </summary>
internal sealed class SwimEffects
{
    /// <summary>Packets to send. One that cannot be sent counts as lost on the network.</summary>
    public List<PacketSend> Packets { get; } = [];

    /// <summary>The streams that the driver is to open.</summary>
    public List<StreamOpen> Streams { get; } = [];

    /// <summary>Answers on streams that others opened.</summary>
    public List<StreamResponse> Responses { get; } = [];

    /// <summary>Joins that have ended.</summary>
    public List<JoinEnd> Joins { get; } = [];

    /// <summary>Events for the log.</summary>
    public List<SwimNotice> Notices { get; } = [];

    /// <summary>Numbers for the metrics, those of Serf's core among them.</summary>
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
/// <param name="To">Where.</param>
/// <param name="Messages">One to 255.</param>
/// <param name="WithChecksum">Whether the receiver is known to understand one.</param>
internal sealed record PacketSend(GossipAddress To, IReadOnlyList<ReadOnlyMemory<byte>> Messages, bool WithChecksum)
{
    /// <summary>The receiver's name, by which a tunnel finds it; empty if it is not known.</summary>
    public string Node { get; init; } = "";
}

/// <summary>A stream to open. The driver reports its outcome: an answer, or a failure.</summary>
/// <param name="Stream">The core's number for it.</param>
/// <param name="To">Where.</param>
/// <param name="Message">The message to send, in a stream's encoding.</param>
/// <param name="Timeout">For all of it.</param>
internal sealed record StreamOpen(long Stream, GossipAddress To, byte[] Message, TimeSpan Timeout)
{
    /// <inheritdoc cref="PacketSend.Node"/>
    public string Node { get; init; } = "";
}

/// <summary>The response to send on a stream that another node opened.</summary>
internal sealed record StreamResponse(long Ticket, byte[] Message);

/// <summary>How a join ended; no error if it went well.</summary>
internal sealed record JoinEnd(long Request, string? Error);

/// <summary>An event about a node, for the log.</summary>
internal sealed record SwimNotice(SwimNoticeKind Kind, string Node, string Detail = "");

/// <summary>The kinds of events for the log.</summary>
internal enum SwimNoticeKind
{
    /// <summary>This node found that another does not answer.</summary>
    Suspected,

    /// <summary>A suspicion has timed out in this node; the detail has the number of confirmations.</summary>
    DeclaredDead,

    /// <summary>
    /// This node refuted a claim about itself. The node is the accuser, empty if unknown; the detail is the kind of
    /// message.
    /// </summary>
    Refuted,

    /// <summary>A node answers streams but not packets: a firewall may drop UDP.</summary>
    OnlyStreamsPass,

    /// <summary>Two nodes use the same name.</summary>
    NameConflict,

    /// <summary>A node was not admitted because a living one has its ID; the detail has the ID and that node.</summary>
    IdConflict,

    /// <summary>A push/pull was refused; the detail has the reason.</summary>
    MergeRefused,

    /// <summary>The table of nodes is full.</summary>
    TooManyNodes,
}
