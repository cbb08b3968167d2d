using Praetor.Proxy.Reporting;
using Praetor.Proxy.Tests.Loopback;
using Xunit;

namespace Praetor.Proxy.Tests.Reporting;

public sealed class TrafficMetricsTests
{
    private readonly StoppedClock _clock = new();
    private readonly TrafficMetrics _metrics;

    public TrafficMetricsTests() => _metrics = new TrafficMetrics(_clock);

    /// <summary>Bug: each job with a unique name stayed in the metrics for ever.</summary>
    [Fact]
    public void Caller_is_forgotten_after_an_hour_without_any_call()
    {
        Count("job", 200);
        Count("web", 500);
        _clock.Advance(TimeSpan.FromMinutes(59));
        Count("web", 200);
        Assert.Contains("job", _metrics.Text(0), StringComparison.Ordinal);

        _clock.Advance(TimeSpan.FromMinutes(1));

        Assert.DoesNotContain("job", _metrics.Text(0), StringComparison.Ordinal);
        Assert.Contains("status=\"500\"", _metrics.Text(0), StringComparison.Ordinal);
    }

    [Fact]
    public void New_caller_takes_the_place_of_callers_that_are_gone()
    {
        for (var job = 0; job < 10_000; job++)
        {
            Count($"job-{job}", 200);
        }

        _clock.Advance(TimeSpan.FromHours(1));
        Count("web", 200);

        Assert.Contains("source=\"web\"", _metrics.Text(0), StringComparison.Ordinal);
    }

    // The metrics do not read the connection.
    private void Count(string caller, int status) =>
        _metrics.Count(new("inbound", (caller, "api"), status, "passed"), new Traffic(null!, _clock));
}
