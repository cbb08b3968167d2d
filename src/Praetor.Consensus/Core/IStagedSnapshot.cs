namespace Praetor.Consensus.Core;

/// <summary>
/// A snapshot from the leader or from an operator, stored durably under a temporary name. Startup deletes such files,
/// so only a snapshot that the core has adopted can replace the log.
/// </summary>
internal interface IStagedSnapshot
{
    /// <summary>
    /// Durably renames the snapshot to its final name. Only the driver calls this. See
    /// <see cref="RaftEffects.Adopted"/>.
    /// </summary>
    /// <exception cref="Foundation.Storage.StorageException">The disk fails.</exception>
    void Publish();
}
