using System.Runtime.CompilerServices;
using Praetor.Agent.Local;

namespace Praetor.Agent.AntiEntropy;

/// <summary>
/// Tracks the services and checks that the catalog has rejected, so that their retries do not delay other writes. A
/// changed record is a different object, and counts as new. Thread-safe.
/// </summary>
internal sealed class RejectedRecords
{
    // Keeps rounds short, because other changes wait for the next round. Each reply changes the local state, which
    // starts another round.
    private const int PerRoundMax = 8;

    private readonly ConditionalWeakTable<object, object?> _records = [];

    /// <returns>False if the step registers a service or check that was rejected before.</returns>
    public bool Note(SyncStep step, bool isRejected)
    {
        if (step is not SyncStep.Register register)
        {
            return true;
        }

        var isNew = register.Service is { } entry ? Note(entry.Service, isRejected) : register.Checks.Count == 0;
        foreach (var check in register.Checks)
        {
            isNew |= Note(check.Check, isRejected) && register.Service is null;
        }

        return isNew;
    }

    /// <summary>Returns the pending writes for one round, with only a few of the rejected records.</summary>
    public IEnumerable<IReadOnlyList<PendingSync>> PlanRound(LocalView view)
    {
        var repeated = 0;
        foreach (var items in SyncPlan.Pending(view))
        {
            if (
                FindRecord(items[0], view) is not { } record
                || !_records.TryGetValue(record, out _)
                || ++repeated <= PerRoundMax
            )
            {
                yield return items;
            }
        }
    }

    private bool Note(object record, bool isRejected) =>
        isRejected ? _records.TryAdd(record, null) : !_records.Remove(record);

    /// <summary>Null for a removal, and for a check that is not sent yet.</summary>
    private static object? FindRecord(PendingSync item, LocalView view) =>
        item.ServiceId is { } id ? view.Service(id)?.Service
        : view.Check(item.CheckId ?? "")?.Check is { } check
        && view.Service(check.ServiceID) is not { AwaitsCentralConfig: true }
            ? check
        : null;
}
