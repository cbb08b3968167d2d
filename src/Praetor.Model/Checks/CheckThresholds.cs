using Praetor.Model.Catalog;
using Praetor.Model.Services;

namespace Praetor.Model.Checks;

/// <summary>Counts equal results in a row, so that a check changes its status only after enough of them.</summary>
public sealed class CheckThresholds
{
    private readonly int _successesWanted;
    private readonly int _failuresBeforeWarning;
    private readonly int _failuresBeforeCritical;
    private int _successes;
    private int _failures;

    /// <param name="type">The definition with the thresholds.</param>
    /// <param name="status">The check's status before the first result.</param>
    public CheckThresholds(CheckType type, string status = HealthStatus.Critical)
    {
        _successesWanted = type.SuccessBeforePassing;
        _failuresBeforeCritical = type.FailuresBeforeCritical;
        _failuresBeforeWarning = type.FailuresBeforeWarning > 0 ? type.FailuresBeforeWarning : _failuresBeforeCritical;
        // A first success counts at once. A check is also critical if its result is merely unknown, for example after a
        // crash of the agent, and a healthy service must not stay out of discovery for several intervals then.
        _successes = _successesWanted;
        _failures = status == HealthStatus.Critical ? _failuresBeforeCritical : 0;
    }

    /// <summary>Counts a probe's result towards the thresholds for a change of status.</summary>
    /// <returns>The check's new status; null if it does not change.</returns>
    public string? Evaluate(string status)
    {
        if (status is HealthStatus.Passing or HealthStatus.Warning)
        {
            _successes = Increment(_successes);
            _failures = 0;
            return _successes >= _successesWanted ? status : null;
        }

        _failures = Increment(_failures);
        _successes = 0;
        return _failures >= _failuresBeforeCritical ? HealthStatus.Critical
            : _failures >= _failuresBeforeWarning ? HealthStatus.Warning
            : null;
    }

    /// <summary>Adds 1 without overflow: a check may run for years.</summary>
    private static int Increment(int count) => count == int.MaxValue ? count : count + 1;
}
