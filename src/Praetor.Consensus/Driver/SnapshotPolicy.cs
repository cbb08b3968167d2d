namespace Praetor.Consensus.Driver;

/// <summary>The part of <see cref="RaftOptions"/> that can change while a node runs.</summary>
/// <param name="Interval">How often the node checks whether a snapshot is due.</param>
/// <param name="Threshold">A snapshot is due when this many entries were applied since the last.</param>
/// <param name="TrailingLogs">How many entries that a snapshot covers stay in the log.</param>
public sealed record SnapshotPolicy(TimeSpan Interval, int Threshold, int TrailingLogs);
