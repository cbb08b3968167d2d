namespace Praetor.Consensus.Core;

/// <summary>
/// A snapshot of another server or of an operator that is durable under a temporary name. A start ignores and deletes
/// it, so that only a snapshot that the core has adopted can replace the log.
/// </summary>
internal interface IStagedSnapshot
{
    /// <summary>
    /// Gives the snapshot its name, durably. The core never calls it; see <see cref="RaftEffects.Adopted"/>.
    /// </summary>
    /// <exception cref="Foundation.Storage.StorageException">The disk fails.</exception>
    void Publish();
}
