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
    string? FaultOfMerge(IReadOnlyList<SwimMember> members);

    /// <summary>What to add to a push/pull.</summary>
    byte[] LocalState(bool isJoin);

    /// <summary>The application's part of another node's push/pull. The bytes are not validated yet.</summary>
    void MergeState(ReadOnlySpan<byte> state, bool isJoin);

    /// <summary>A message from another node's application. The bytes are not validated yet.</summary>
    void Receive(ReadOnlyMemory<byte> message);

    /// <summary>Whether <see cref="TakeBroadcasts"/> has messages to add. Also called between steps.</summary>
    bool HasBroadcasts { get; }

    /// <summary>Adds messages to send along, and returns the bytes they take.</summary>
    /// <param name="bytesEach">What each takes beside its own bytes.</param>
    /// <param name="bytesMax">What all may take.</param>
    /// <param name="countMax">How many.</param>
    /// <param name="into">Where they are added.</param>
    int TakeBroadcasts(int bytesEach, int bytesMax, int countMax, List<ReadOnlyMemory<byte>> into);

    /// <summary>What to add to the answer to a ping; null for nothing.</summary>
    byte[]? AckPayload();

    /// <summary>A ping was answered at once.</summary>
    void PingCompleted(SwimMember member, TimeSpan roundTrip, byte[]? payload);

    /// <summary>A node has joined or come back.</summary>
    void Joined(SwimMember member);

    /// <summary>A node has left or failed; see its state.</summary>
    void Left(SwimMember member);

    /// <summary>A node has changed its meta or address.</summary>
    void Updated(SwimMember member);

    /// <summary>A node uses the name of another node that is alive.</summary>
    void Conflicted(SwimMember existing, SwimMember other);

    /// <summary>
    /// Whether a node has the ID of the one whose name it claims, and says that it found that one's address vacant.
    /// </summary>
    bool IsSuccessor(SwimMember claimant, SwimMember of);
}
