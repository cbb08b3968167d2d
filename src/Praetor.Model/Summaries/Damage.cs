using Praetor.Model.Catalog;

namespace Praetor.Model.Summaries;

/// <summary>The health states, with the most urgent first.</summary>
internal enum Severity
{
    Critical,
    Warning,
    Maintenance,
    Passing,
}

/// <summary>Evaluates nodes, instances and services by their checks. Pure.</summary>
internal static class Damage
{
    public const string SerfHealth = "serfHealth";

    /// <summary>
    /// The check that explains why a node or an instance does not pass; null if it does. Maintenance comes first,
    /// because failures are expected during it. Then comes a failed agent, whose other checks are out of date.
    /// </summary>
    public static HealthCheck? FindCause(IEnumerable<HealthCheck>? checks) =>
        JoinedChecks
            .Decisive(checks)
            .Where(static check => check.Status != HealthStatus.Passing)
            .MinBy(static check =>
                (GetSeverity(check) != Severity.Maintenance, GetSeverity(check), check.CheckID != SerfHealth)
            );

    public static Severity GetSeverity(HealthCheck? cause)
    {
        if (cause is null)
        {
            return Severity.Passing;
        }

        if (cause.Status == HealthStatus.Warning)
        {
            return Severity.Warning;
        }

        if (HealthStatus.IsMaintenanceCheck(cause.CheckID))
        {
            return Severity.Maintenance;
        }

        return Severity.Critical;
    }

    /// <summary>
    /// A service is critical only if it is down: an instance has failed, and DNS has none left to return.
    /// </summary>
    public static Severity RateService(StateCounts instances) =>
        instances switch
        {
            { Critical: > 0, Passing: 0, Warning: 0 } => Severity.Critical,
            { Critical: > 0 } or { Warning: > 0 } => Severity.Warning,
            { Maintenance: > 0 } => Severity.Maintenance,
            _ => Severity.Passing,
        };

    public static double FailedShare(StateCounts counts) =>
        (double)counts.Critical / (counts.Critical + counts.Warning + counts.Maintenance + counts.Passing);

    public static StateCounts Count(IEnumerable<Severity> all)
    {
        var counts = new int[(int)Severity.Passing + 1];
        foreach (var severity in all)
        {
            counts[(int)severity]++;
        }

        return new StateCounts
        {
            Critical = counts[(int)Severity.Critical],
            Warning = counts[(int)Severity.Warning],
            Maintenance = counts[(int)Severity.Maintenance],
            Passing = counts[(int)Severity.Passing],
        };
    }
}
