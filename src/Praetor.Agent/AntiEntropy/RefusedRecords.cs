using System.Runtime.CompilerServices;
using Praetor.Agent.Local;

namespace Praetor.Agent.AntiEntropy;

/// <summary>
/// Knows the services and checks that the catalog has refused, so that sending them again does not delay others. A
/// record that changes is another object, and counts as new. From any thread.
/// </summary>
internal sealed class RefusedRecords
{
    // Other changes wait for the end of a round. Each answer changes the local state, which starts the next round.
    private const int PerRoundMax = 8;

    private readonly ConditionalWeakTable<object, object?> _records = [];

    /// <returns>False if the step registers a service or check that was refused before.</returns>
    public bool Note(SyncStep step, bool isRefused)
    {
        if (step is not SyncStep.Register register)
        {
            return true;
        }

        var isNew = register.Service is { } entry ? Note(entry.Service, isRefused) : register.Checks.Count == 0;
        foreach (var check in register.Checks)
        {
            isNew |= Note(check.Check, isRefused) && register.Service is null;
        }

        return isNew;
    }

    /// <summary>What one round writes: all that is pending, but only a few refused records.</summary>
    public IEnumerable<IReadOnlyList<PendingSync>> RoundOf(LocalView view)
    {
        var repeated = 0;
        foreach (var items in SyncPlan.Pending(view))
        {
            if (
                RecordOf(items[0], view) is not { } record
                || !_records.TryGetValue(record, out _)
                || ++repeated <= PerRoundMax
            )
            {
                yield return items;
            }
        }
    }

    private bool Note(object record, bool isRefused) =>
        isRefused ? _records.TryAdd(record, null) : !_records.Remove(record);

    /// <summary>Null for a removal, and for a check that is not sent yet.</summary>
    private static object? RecordOf(PendingSync item, LocalView view) =>
        item.ServiceId is { } id ? view.Service(id)?.Service
        : view.Check(item.CheckId ?? "")?.Check is { } check
        && view.Service(check.ServiceID) is not { AwaitsCentralConfig: true }
            ? check
        : null;
}
