namespace Praetor.Consensus.Log;

/// <summary>How a server's Raft data is kept.</summary>
internal sealed record RaftDiskOptions
{
    /// <summary>The Raft directory, relative to the disk's root.</summary>
    public required string DirectoryPath { get; init; }

    /// <summary>A new segment is begun when the last has reached this size.</summary>
    public required int SegmentBytes { get; init; }

    public required int SnapshotsRetained { get; init; }

    /// <summary>
    /// Random and not zero, for the segments that this process begins; see <see cref="RecordPlace"/>.
    /// </summary>
    public required uint Salt { get; init; }
}
