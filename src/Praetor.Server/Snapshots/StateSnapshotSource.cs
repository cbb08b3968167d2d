using Praetor.Consensus.Driver;
using Praetor.Server.Commands;
using Praetor.State;

namespace Praetor.Server.Snapshots;

/// <summary>
/// One version of the state, which Raft writes to a snapshot record by record while later entries are applied.
/// </summary>
internal sealed class StateSnapshotSource(
    StateView snapshot,
    ulong lastIndex,
    CommandMetrics metrics,
    Func<ValueTask>? saveJournal,
    Func<ValueTask>? saveLockDelays
) : ISnapshotSource
{
    public async ValueTask WriteAsync(Stream destination, CancellationToken stopping)
    {
        // Save these files first, because their log entries are not replayed once the snapshot is complete.
        await (saveJournal?.Invoke() ?? ValueTask.CompletedTask);
        await (saveLockDelays?.Invoke() ?? ValueTask.CompletedTask);
        using var measured = metrics.Persistence();
        foreach (var record in snapshot.EncodeRecords(lastIndex))
        {
            await destination.WriteAsync(record, stopping);
        }
    }

    public void Dispose()
    {
        // There is nothing to release. The garbage collector frees this version of the state.
    }
}
