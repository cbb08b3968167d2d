using Praetor.Foundation.Limits;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

public sealed class TokenBucketTests
{
    private readonly ManualClock _clock = new();

    [Fact]
    public void Bucket_allows_a_burst_and_then_limits_the_rate()
    {
        var bucket = new TokenBucket(2, 3, _clock);

        Assert.Equal(3, Taken(bucket));
        _clock.Advance(TimeSpan.FromSeconds(0.5));
        Assert.Equal(1, Taken(bucket));
        _clock.Advance(TimeSpan.FromHours(1));
        Assert.Equal(3, Taken(bucket));
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(double.PositiveInfinity)]
    public void Negative_and_infinite_rates_are_unlimited(double rate) =>
        Assert.Equal(1000, Taken(new TokenBucket(rate, 0, _clock)));

    [Fact]
    public void Bucket_with_rate_zero_gives_no_tokens()
    {
        var bucket = new TokenBucket(0, 0, _clock);
        _clock.Advance(TimeSpan.FromHours(1));

        Assert.Equal(0, Taken(bucket));
    }

    /// <summary>How many of a thousand events happen at once.</summary>
    private static int Taken(TokenBucket bucket) => Enumerable.Range(0, 1000).Count(_ => bucket.TryTake());
}
