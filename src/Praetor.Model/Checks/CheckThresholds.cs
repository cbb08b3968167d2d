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

    public CheckThresholds(CheckType type)
    {
        _successesWanted = type.SuccessBeforePassing;
        _failuresBeforeCritical = type.FailuresBeforeCritical;
        _failuresBeforeWarning = type.FailuresBeforeWarning > 0 ? type.FailuresBeforeWarning : _failuresBeforeCritical;
        // Both counters start at their thresholds, so that the first result decides.
        _successes = _successesWanted;
        _failures = _failuresBeforeCritical;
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
