using Praetor.Foundation.Loops;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Foundation.Tests.Loops;

public sealed class ResettableTimeoutTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public void Restarting_gives_more_time()
    {
        var clock = new TimerClock();
        using var timeout = new ResettableTimeout(3 * Second, clock, CancellationToken.None);
        clock.Advance(2 * Second);
        timeout.Restart(3 * Second);
        clock.Advance(2 * Second);
        Assert.False(timeout.Token.IsCancellationRequested);
        clock.Advance(Second);
        Assert.True(timeout.IsOver && timeout.Token.IsCancellationRequested);
    }

    [Fact]
    public void Cancellation_by_the_caller_is_not_reported_as_a_timeout()
    {
        using var stopping = new CancellationTokenSource();
        using var timeout = new ResettableTimeout(Second, new TimerClock(), stopping.Token);
        stopping.Cancel();
        Assert.True(timeout.Token.IsCancellationRequested);
        Assert.False(timeout.IsOver);
    }
}
