using Praetor.Agent.Telemetry;
using Xunit;

namespace Praetor.Agent.Tests.Telemetry;

public sealed class MetricSeriesTests
{
    [Fact]
    public void No_measurement_is_lost_while_the_collector_reads()
    {
        const int Each = 100_000;
        var series = new MetricSeries(MetricLabels.None, new ValueDistribution());
        var total = Tally.Empty;
        var threads = Enumerable
            .Range(0, 3)
            .Select(_ => new Thread(() =>
            {
                for (var number = 0; number < Each; number++)
                {
                    series.Record(1);
                }
            }))
            .ToList();
        threads.ForEach(static thread => thread.Start());
        while (threads.Exists(static thread => thread.IsAlive))
        {
            Read();
        }

        Read();
        Assert.Equal((3L * Each, 3.0 * Each, 3.0 * Each), (total.Count, total.Sum, total.SumOfSquares));
        Assert.Equal((1.0, 1.0), (total.Min, total.Max));

        void Read()
        {
            series.Read();
            total = total.Plus(series.Interval.TakeUnsent().Tally);
        }
    }

    [Theory]
    [InlineData(0.001)]
    [InlineData(0.7)]
    [InlineData(1)]
    [InlineData(123.4)]
    [InlineData(1e6)]
    public void Distribution_is_accurate_to_four_percent(double value)
    {
        var distribution = new ValueDistribution();
        distribution.Count(value);
        Assert.InRange(distribution.Take().Quantile(0.5), value * 0.96, value * 1.04);
        Assert.Equal(0, distribution.Take().Total);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(-1)]
    [InlineData(double.NaN)]
    [InlineData(double.PositiveInfinity)]
    public void A_distribution_takes_any_value(double value)
    {
        var distribution = new ValueDistribution();
        distribution.Count(value);
        Assert.Equal(1, distribution.Take().Total);
    }
}
