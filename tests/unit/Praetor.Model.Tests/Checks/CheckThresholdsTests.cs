using CsCheck;
using Praetor.Model.Catalog;
using Praetor.Model.Checks;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Model.Tests.Checks;

public sealed class CheckThresholdsTests
{
    [Fact]
    public void First_result_of_a_critical_check_counts_regardless_of_the_thresholds()
    {
        var type = new CheckType { SuccessBeforePassing = 3, FailuresBeforeCritical = 3 };
        Assert.Equal(HealthStatus.Passing, new CheckThresholds(type).Evaluate(HealthStatus.Passing));
        Assert.Equal(HealthStatus.Critical, new CheckThresholds(type).Evaluate(HealthStatus.Critical));
    }

    [Fact]
    public void Consecutive_failures_can_cause_a_warning_before_the_check_becomes_critical()
    {
        var thresholds = new CheckThresholds(new CheckType { FailuresBeforeWarning = 2, FailuresBeforeCritical = 3 });
        thresholds.Evaluate(HealthStatus.Passing);

        Assert.Null(thresholds.Evaluate(HealthStatus.Critical));
        Assert.Equal(HealthStatus.Warning, thresholds.Evaluate(HealthStatus.Critical));
        Assert.Equal(HealthStatus.Critical, thresholds.Evaluate(HealthStatus.Critical));

        thresholds.Evaluate(HealthStatus.Passing);
        Assert.Null(thresholds.Evaluate(HealthStatus.Critical));
    }

    [Fact]
    public void Warning_threshold_defaults_to_the_critical_threshold()
    {
        var thresholds = new CheckThresholds(new CheckType { FailuresBeforeCritical = 2 });
        thresholds.Evaluate(HealthStatus.Passing);
        Assert.Null(thresholds.Evaluate(HealthStatus.Critical));
        Assert.Equal(HealthStatus.Critical, thresholds.Evaluate(HealthStatus.Critical));
    }

    [Fact]
    public void Status_changes_after_the_configured_number_of_equal_results_in_a_row()
    {
        Gen.Select(Gen.Int[1, 4], Gen.Int[1, 4], Gen.Bool.Array[1, 40])
            .Sample(
                (successes, failures, results) =>
                {
                    var thresholds = new CheckThresholds(
                        new CheckType { SuccessBeforePassing = successes, FailuresBeforeCritical = failures }
                    );
                    for (var i = 0; i < results.Length; i++)
                    {
                        var evaluated = thresholds.Evaluate(results[i] ? HealthStatus.Passing : HealthStatus.Critical);
                        var run = results[..(i + 1)].Reverse().TakeWhile(it => it == results[i]).Count();
                        var isStart = run == i + 1;
                        var isEnough = isStart || run >= (results[i] ? successes : failures);
                        var wanted = results[i] ? HealthStatus.Passing : HealthStatus.Critical;
                        Assert.Equal(isEnough ? wanted : null, evaluated);
                    }
                }
            );
    }
}
