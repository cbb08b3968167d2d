using Praetor.Model.Proxies;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Tests.Loopback;
using Xunit;

namespace Praetor.Proxy.Tests.Reporting;

/// <summary>In a history, a dot is a response, <c>c</c> is a cancellation, and <c>F</c> counts as failed.</summary>
public sealed class HangDetectorTests
{
    /// <summary>Bug: an application that never responded had "0% failed".</summary>
    [Theory]
    [InlineData("ccccFFFF")]
    [InlineData("ccc.cccFFF.F")]
    [InlineData("ccccFFFFFFFFFFFF....c")]
    public void Cancellations_are_failures_while_most_requests_get_no_response(string history) =>
        AssertHistory(history, pauseSeconds: 2, waitSeconds: 2);

    [Fact]
    public void Cancellations_between_responses_are_not_failures() =>
        AssertHistory("cc.cc.cc.cc.cc.cc.cc", pauseSeconds: 2, waitSeconds: 2);

    [Fact]
    public void Long_polls_are_not_failures() => AssertHistory("cccccccc", pauseSeconds: 30, waitSeconds: 30);

    [Fact]
    public void Client_that_shuts_down_causes_no_failures() =>
        AssertHistory("cccccccc", pauseSeconds: 0, waitSeconds: 2);

    private static void AssertHistory(string history, int pauseSeconds, int waitSeconds)
    {
        var clock = new StoppedClock();
        var detector = new HangDetector(clock);
        List<char> seen = [];
        foreach (var call in history.Replace('F', 'c'))
        {
            clock.Advance(TimeSpan.FromSeconds(pauseSeconds));
            var series = new CallSeries(
                IsInbound: false,
                ("api", ""),
                call == '.' ? CallCount.Passed : CallCount.Cancelled
            );
            seen.Add(detector.Observe(series, TimeSpan.FromSeconds(waitSeconds)) ? 'F' : call);
            detector.Observe(new(IsInbound: false, ("healthy", ""), CallCount.Passed), TimeSpan.Zero);
        }

        Assert.Equal(history, string.Concat(seen));
    }
}
