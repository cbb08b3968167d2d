using Praetor.Foundation.Loops;
using Xunit;

namespace Praetor.Foundation.Tests.Loops;

public sealed class BackoffTests
{
    private static readonly Backoff Doubling = new(TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(60));

    [Fact]
    public void Pause_doubles_with_each_failure_up_to_the_limit() =>
        Assert.Equal([0, 2, 4, 8, 16, 32, 60, 60], Seconds(Doubling));

    [Fact]
    public void Pauses_begin_after_the_immediate_retries() =>
        Assert.Equal([0, 0, 0, 0, 2, 4, 8, 16], Seconds(Doubling with { ImmediateRetries = 3 }));

    [Fact]
    public void Pause_grows_by_the_given_factor() =>
        Assert.Equal([0, 2, 6, 18, 54, 60, 60, 60], Seconds(Doubling with { Growth = 3 }));

    [Fact]
    public void Any_number_of_failures_gives_the_limit() => Assert.Equal(Doubling.Max, Doubling.After(int.MaxValue));

    [Fact]
    public void Jitter_spreads_delays_at_the_limit_and_never_exceeds_it()
    {
        var jitter = new Jitter(new Random(1));
        var seconds = Enumerable.Range(0, 1000).Select(_ => Doubling.After(100, jitter).TotalSeconds).ToList();

        Assert.InRange(seconds.Min(), 40, 41);
        Assert.InRange(seconds.Max(), 59, 60);
    }

    private static IEnumerable<double> Seconds(Backoff backoff) =>
        Enumerable.Range(0, 8).Select(failures => backoff.After(failures).TotalSeconds);
}
