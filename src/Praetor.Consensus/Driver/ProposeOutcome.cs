namespace Praetor.Consensus.Driver;

/// <summary>How a proposal ended.</summary>
public enum ProposeStatus
{
    /// <summary>Committed and applied here.</summary>
    Applied,

    /// <summary>This server does not lead; nothing was appended. Try the leader.</summary>
    NotLeader,

    /// <summary>
    /// Appended, and then the leadership was lost: the entry may or may not be committed by the next leader.
    /// </summary>
    LeadershipLost,

    /// <summary>The entry is larger than <see cref="RaftOptions.EntryBytesMax"/>; nothing was appended.</summary>
    TooLarge,

    /// <summary>
    /// The leader accepts no proposals now, because too many entries are uncommitted, or a transfer or a restore is in
    /// progress. Try again.
    /// </summary>
    Busy,

    /// <summary>Too many proposals wait for <see cref="RaftOptions.MemoryBytes"/>; nothing was appended.</summary>
    Backlogged,

    /// <summary>The node is stopping; as with a lost leadership, the entry may or may not be committed.</summary>
    Stopped,
}

/// <summary>The status of a proposal, with its index and result.</summary>
/// <param name="Status">The index and the response are valid only for <see cref="ProposeStatus.Applied"/>.</param>
/// <param name="Index">The entry's index.</param>
/// <param name="Response">The state machine's result.</param>
public readonly record struct ProposeOutcome(ProposeStatus Status, LogIndex Index, ApplyResult? Response)
{
    public bool IsApplied => Status == ProposeStatus.Applied;
}

/// <summary>How a leadership check (ReadIndex, Consul's VerifyLeader) ended.</summary>
public enum ReadStatus
{
    /// <summary>This server was still the leader after the check began, and has applied the read index.</summary>
    Confirmed,

    /// <summary>This server does not lead.</summary>
    NotLeader,

    /// <summary>This server lost the leadership before a majority responded.</summary>
    LeadershipLost,

    /// <summary>The node is stopping.</summary>
    Stopped,
}

/// <summary>The result of a leadership check.</summary>
/// <param name="Status">What happened.</param>
/// <param name="Index">
/// The read index. If the check is confirmed, this index is applied and a read is now linearizable.
/// </param>
public readonly record struct ReadOutcome(ReadStatus Status, LogIndex Index)
{
    public bool IsConfirmed => Status == ReadStatus.Confirmed;
}
