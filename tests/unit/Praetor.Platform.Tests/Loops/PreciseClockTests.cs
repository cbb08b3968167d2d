using Praetor.Platform.Loops;
using Xunit;

namespace Praetor.Platform.Tests.Loops;

/// <summary>On the real clock. A slow host makes timers late, which no test here forbids.</summary>
public sealed class PreciseClockTests
{
    private static readonly PreciseClock Clock = PreciseClock.Instance;
    private static readonly TimeSpan Soon = TimeSpan.FromMilliseconds(3);
    private static readonly TimeSpan Never = Timeout.InfiniteTimeSpan;

    [Fact]
    public Task Every_timer_fires_and_none_before_its_time() =>
        CompletesAsync(
            Task.WhenAll(
                Enumerable
                    .Range(0, 1000)
                    .Select(static async number =>
                    {
                        var (began, wait) = (Clock.GetTimestamp(), Soon * (number % 10));
                        await Task.Delay(wait, Clock, TestContext.Current.CancellationToken);
                        Assert.True(Clock.GetElapsedTime(began) >= wait - TimeSpan.FromMicroseconds(1));
                    })
            )
        );

    [Fact]
    public async Task Timer_that_is_set_earlier_ends_a_long_sleep_and_repeats_with_its_period()
    {
        var (count, third) = (0, new TaskCompletionSource());
        using var timer = Clock.CreateTimer(_ => Count(), null, TimeSpan.FromDays(100), Never);
        await CompletesAsync(Task.Delay(Soon, Clock, TestContext.Current.CancellationToken));

        Assert.True(timer.Change(Soon, Soon));

        await CompletesAsync(third.Task);

        void Count()
        {
            if (Interlocked.Increment(ref count) == 3)
            {
                third.SetResult();
            }
        }
    }

    [Fact]
    public async Task Timer_that_is_not_set_or_is_disposed_of_does_not_fire()
    {
        var fired = 0;
        using var unset = Clock.CreateTimer(_ => fired++, null, Never, Soon);
        var disposed = Clock.CreateTimer(_ => fired++, null, TimeSpan.FromDays(1), Never);
        await disposed.DisposeAsync();

        Assert.False(disposed.Change(TimeSpan.Zero, Soon));

        await CompletesAsync(Task.Delay(5 * Soon, Clock, TestContext.Current.CancellationToken));
        Assert.Equal(0, fired);
    }

    [Fact]
    public async Task Disposing_waits_for_a_running_callback()
    {
        var began = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var mayEnd = new ManualResetEventSlim();
        var timer = Clock.CreateTimer(
            _ =>
            {
                began.SetResult();
                mayEnd.Wait(CancellationToken.None);
            },
            null,
            Soon,
            Never
        );
        await CompletesAsync(began.Task);

        var disposing = timer.DisposeAsync().AsTask();
        var hasWaited = !disposing.IsCompleted;
        mayEnd.Set();

        await CompletesAsync(disposing);
        Assert.True(hasWaited);
    }

    private static Task CompletesAsync(Task task) =>
        task.WaitAsync(TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);
}
