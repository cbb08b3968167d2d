using System.Diagnostics.Metrics;
using Praetor.State;

namespace Praetor.Server.Backups;

/// <summary>
/// Reports the age of the last good backup (<see cref="BackupRecords.Last"/>) on every server.
/// </summary>
/// <remarks>
/// The age is an absolute value, because a timestamp in the future would otherwise silence every alert.
/// </remarks>
internal static class BackupMetrics
{
    public static void Observe(Meter meter, StateStore store, ServerSettings settings, TimeProvider time) =>
        meter.CreateObservableGauge<double>(
            "praetor.backup.age",
            () =>
                BackupRecords.Last(settings, store.View()) is { } last
                    ? [new Measurement<double>((time.GetUtcNow() - last.Time).Duration().TotalSeconds)]
                    : [],
            "s",
            "Time since the last verified backup. The metric is absent before the first backup. "
                + "A value above twice the interval means that backups are failing"
        );
}
