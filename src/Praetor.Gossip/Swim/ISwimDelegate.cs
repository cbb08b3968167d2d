namespace Praetor.Gossip.Swim;

/// <summary>
/// The application on top of a <see cref="SwimCore"/>: Serf, or nothing in tests. Called in the middle of a step, on
/// the core's own thread; it must not call the core back.
/// </summary>
internal interface ISwimDelegate
{
    /// <summary>Whether this node may join.</summary>
    bool Admits(SwimMember member);

    /// <summary>Why the pools must not merge, given the other pool's nodes; null if they may.</summary>
    string? ValidateMerge(IReadOnlyList<SwimMember> members);

    /// <summary>Returns the application's state to include in a push/pull.</summary>
    byte[] LocalState(bool isJoin);

    /// <summary>Merges the application's part of another node's push/pull. The bytes are not validated yet.</summary>
    void MergeState(ReadOnlySpan<byte> state, bool isJoin);

    /// <summary>Handles a message from another node's application. The bytes are not validated yet.</summary>
    void Receive(ReadOnlyMemory<byte> message);

    /// <summary>Whether <see cref="TakeBroadcasts"/> has messages to add. Also called between steps.</summary>
    bool HasBroadcasts { get; }

    /// <summary>Adds broadcasts to a packet, and returns their size in bytes, including the overhead.</summary>
    /// <param name="bytesEach">The overhead of each message, in bytes.</param>
    /// <param name="bytesMax">The space for all messages, including their overhead.</param>
    /// <param name="countMax">The maximum number of messages to add.</param>
    /// <param name="into">The list to which the messages are added.</param>
    int TakeBroadcasts(int bytesEach, int bytesMax, int countMax, List<ReadOnlyMemory<byte>> into);

    /// <summary>Returns the payload to include in an ack, or null for none.</summary>
    byte[]? AckPayload();

    /// <summary>Called when a node acknowledges a direct ping before indirect probing has begun.</summary>
    void PingCompleted(SwimMember member, TimeSpan roundTrip, byte[]? payload);

    /// <summary>A node has joined or come back.</summary>
    void Joined(SwimMember member);

    /// <summary>A node has left or failed; see its state.</summary>
    void Left(SwimMember member);

    /// <summary>A node has changed its meta or address.</summary>
    void Updated(SwimMember member);

    /// <summary>
    /// Whether the claimant has the same ID as the known node, and announces that it has moved from that node's
    /// address.
    /// </summary>
    bool IsSuccessor(SwimMember claimant, SwimMember of);
}
