using Microsoft.Extensions.Logging;
using Praetor.Server.Sessions;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Logging;
using Xunit;

namespace Praetor.Server.Tests.Sessions;

public sealed class InvalidationLogTests
{
    [Fact]
    public void Only_the_leader_logs_invalidations_and_it_counts_those_above_the_rate_limit()
    {
        using var recorder = new LogRecorder();
        var clock = new ManualClock();
        var log = new InvalidationLog(clock, recorder.CreateLogger<InvalidationLog>());
        log.Invalidated("replayed", "why");
        Assert.Empty(recorder.Lines);

        log.Leads = true;
        for (var count = 0; count < 25; count++)
        {
            log.Invalidated("many", "why");
        }

        clock.Advance(TimeSpan.FromSeconds(1));
        log.Invalidated("last", "why");

        Assert.Equal(
            "Session invalidated: session=last reason=why invalidated_since_last_line=5",
            recorder.Lines[^1].Text
        );
    }
}
