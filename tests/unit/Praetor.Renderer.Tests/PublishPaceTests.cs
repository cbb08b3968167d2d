using Praetor.Renderer.Sharing;
using Xunit;

namespace Praetor.Renderer.Tests;

/// <summary>
/// Bug: each pass deflated all responses, and each change uploaded them again although they were too large.
/// </summary>
public sealed class PublishPaceTests
{
    private readonly PublishPace _pace = new();

    [Fact]
    public void Pass_that_changes_none_of_the_responses_publishes_nothing()
    {
        byte[] body = [1];

        Assert.True(_pace.Takes([]));
        Assert.True(_pace.Takes([("a", body)]));
        Assert.False(_pace.Takes([("a", body)]));
        Assert.True(_pace.Takes([("a", [2])]));
    }

    [Theory]
    [InlineData(100, 300)]
    [InlineData(60_000, 2_000)]
    public void Pause_grows_with_the_cost_of_encoding_up_to_a_limit(int encoding, int pause) =>
        Assert.Equal(TimeSpan.FromMilliseconds(pause), _pace.AfterWrite(TimeSpan.FromMilliseconds(encoding)));

    [Fact]
    public void Pause_after_a_value_that_is_too_large_grows_until_one_is_written()
    {
        Assert.Equal(15, _pace.AfterRejection().TotalSeconds);
        Assert.Equal(30, _pace.AfterRejection().TotalSeconds);
        Assert.True(_pace.IsRejected);

        _pace.AfterWrite(TimeSpan.Zero);

        Assert.False(_pace.IsRejected);
        Assert.Equal(15, _pace.AfterRejection().TotalSeconds);
    }
}
