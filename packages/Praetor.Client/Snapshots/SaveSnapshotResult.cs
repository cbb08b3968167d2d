namespace Praetor.Client;

/// <summary>Describes a snapshot that <see cref="SnapshotClient.SaveAsync"/> has written completely.</summary>
public sealed class SaveSnapshotResult
{
    /// <summary>The Raft index of the saved state.</summary>
    public ulong Index { get; init; }
}
