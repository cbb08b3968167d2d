using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Checks;
using Praetor.Model.ExternalChecks;
using Praetor.Model.Transactions;
using Praetor.State;

namespace Praetor.Server.ExternalChecks;

/// <summary>One run of an external check, with the record that was stored when the run began.</summary>
internal sealed record ExternalRun(DueCheck Due, HealthCheck Check);

/// <summary>Decides when each external check runs, and what the leader writes for its result. Pure.</summary>
internal sealed class ExternalCheckCore(Random random)
{
    // An output can differ in every run, for example if a name resolves to changing addresses. This is the default of
    // an agent's check_update_interval.
    private static readonly TimeSpan OutputInterval = TimeSpan.FromMinutes(5);

    // An agent has the same minimum.
    private static readonly TimeSpan DeregistrationMin = TimeSpan.FromMinutes(1);

    private readonly CheckSchedule _schedule = new(random);
    private Dictionary<string, Tracked> _checks = [];
    private long _registrations;

    /// <summary>Replaces the set of checks. A check keeps its deadline unless it was redefined or recreated.</summary>
    public void Update(IReadOnlyList<HealthCheck> checks, TimeSpan now)
    {
        var before = _checks;
        _checks = [];
        foreach (var check in checks)
        {
            var id = GoQuote.QuoteWhole(check.Node) + check.CheckID;
            if (!before.Remove(id, out var tracked) || !IsSameRegistration(tracked.Check, check))
            {
                tracked = new Tracked { Check = check, PassKey = PassRecords.DeriveKey(check) };
                _schedule.Add(id, ++_registrations, ExternalCatalog.ToCheckType(check.Definition), now);
            }

            tracked.Check = check;
            _checks[id] = tracked;
        }

        foreach (var removed in before.Keys)
        {
            _schedule.Remove(removed);
        }
    }

    /// <summary>Lists the keys of the <see cref="PassRecords"/> whose check was removed or redefined.</summary>
    public IEnumerable<string> ListObsoletePasses(StateView view) =>
        PassRecords.ListKeys(view).Except(_checks.Values.Select(static it => it.PassKey).OfType<string>());

    public ExternalRun? TakeDue(TimeSpan now) =>
        _schedule.TakeProbe(now) is { } due ? new(due, _checks[due.Id].Check) : null;

    /// <summary>Returns the key to add to the <see cref="PassRecords"/> for a result, or null.</summary>
    public string? FindFirstPass(ExternalRun run, ExternalResult result, StateView view) =>
        result.Status == HealthStatus.Passing
        && _checks.GetValueOrDefault(run.Due.Id) is { PassKey: { } key } tracked
        && IsSameRegistration(run.Check, tracked.Check)
        && !PassRecords.IsStored(key, view)
            ? key
            : null;

    /// <summary>
    /// Schedules the next run, and returns the transaction for a result, which is empty if nothing needs to be written.
    /// The transaction is a check-and-set, so it fails if another write changes or deletes the check first.
    /// </summary>
    public IReadOnlyList<TxnOp> Complete(ExternalRun run, ExternalResult result, StateView view, TimeSpan now)
    {
        var (due, check) = run;
        if (_schedule.Complete(due.Id, due.Registration, result.Status, now) is null)
        {
            return [];
        }

        var tracked = _checks[due.Id];
        if (check.Status != HealthStatus.Critical)
        {
            // Another program, such as consul-esm, may have found the service healthy since the last run.
            tracked.FailingSince = null;
        }

        tracked.FailingSince = result is { Status: HealthStatus.Critical, IsDenied: false }
            ? tracked.FailingSince ?? now
            : null;
        if (!IsCurrent(check, view))
        {
            return [];
        }

        if (
            tracked.PassKey is { } key
            && IsOverdue(check, now - tracked.FailingSince)
            && PassRecords.IsStored(key, view)
            && view.FindService(check.Node, check.ServiceID, peer: "") is { } service
        )
        {
            return
            [
                new()
                {
                    Check = new() { Verb = TxnVerb.DeleteCas, Check = check },
                },
                new()
                {
                    Service = new()
                    {
                        Verb = TxnVerb.DeleteCas,
                        Node = check.Node,
                        Service = service,
                    },
                },
            ];
        }

        if (result.Status == check.Status && (result.Output == check.Output || now < tracked.NextOutput))
        {
            return [];
        }

        tracked.NextOutput = now + OutputInterval;
        return CreateUpdate(check with { Status = result.Status, Output = result.Output });
    }

    public static IReadOnlyList<TxnOp> CreateUpdate(HealthCheck check) =>
        [
            new()
            {
                Check = new() { Verb = TxnVerb.Cas, Check = check },
            },
        ];

    private static bool IsSameRegistration(HealthCheck before, HealthCheck after) =>
        before.CreateIndex == after.CreateIndex
        && before.ServiceID == after.ServiceID
        && before.Definition.SameContent(after.Definition);

    /// <summary>Also compares the content, because a restored check can have the same index as another one.</summary>
    private static bool IsCurrent(HealthCheck check, StateView view) =>
        view.FindCheck(check.Node, check.CheckID, peer: "") is { } stored
        && stored.ModifyIndex == check.ModifyIndex
        && stored.SameContent(check)
        && ExternalNodes.IsExternal(view.FindNodeByName(check.Node, peer: ""));

    private static bool IsOverdue(HealthCheck check, TimeSpan? failingFor) =>
        failingFor >= check.Definition.DeregisterCriticalServiceAfter.ToTimeSpan() && failingFor >= DeregistrationMin;

    private sealed class Tracked
    {
        public required HealthCheck Check { get; set; }

        /// <summary>Null if the check never deregisters a service.</summary>
        public required string? PassKey { get; init; }

        public TimeSpan? FailingSince { get; set; }

        /// <summary>The earliest time at which a change of only the output is written.</summary>
        public TimeSpan NextOutput { get; set; }
    }
}
