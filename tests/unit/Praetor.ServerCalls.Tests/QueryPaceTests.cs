using Xunit;

namespace Praetor.ServerCalls.Tests;

public sealed class QueryPaceTests
{
    private static readonly QueryRate Unlimited = new(double.PositiveInfinity, 2);

    [Fact]
    public void Without_a_rate_limit_only_the_delay_of_the_caller_applies() =>
        Assert.Equal(TimeSpan.FromSeconds(4), new QueryPace().Next(TimeSpan.Zero, TimeSpan.FromSeconds(4), Unlimited));

    [Fact]
    public void Queries_keep_the_configured_rate_after_a_burst()
    {
        var pace = new QueryPace();
        var settings = new QueryRate(0.5, 3);
        var now = TimeSpan.FromSeconds(100);
        Assert.Equal([0, 0, 0, 2, 2], Enumerable.Range(0, 5).Select(_ => Take()));

        now += TimeSpan.FromSeconds(4);
        Assert.Equal([0, 0, 2], Enumerable.Range(0, 3).Select(_ => Take()));

        double Take()
        {
            var pause = pace.Next(now, pause: TimeSpan.Zero, settings);
            now += pause;
            return pause.TotalSeconds;
        }
    }

    /// <summary>Bug: the pause was longer than a timer can wait, or overflowed.</summary>
    [Theory]
    [InlineData(1e-8, 1, 24)]
    [InlineData(1e-300, 1, 24)]
    [InlineData(1e-8, int.MaxValue, 0)]
    public void A_tiny_rate_pauses_for_a_day_at_most(double rate, int burst, int hours)
    {
        var (pace, settings) = (new QueryPace(), new QueryRate(rate, burst));
        pace.Next(TimeSpan.Zero, pause: TimeSpan.Zero, settings);
        Assert.Equal(TimeSpan.FromHours(hours), pace.Next(TimeSpan.Zero, pause: TimeSpan.Zero, settings));
    }
}
