using System.Threading.Channels;
using Praetor.Platform.Loops;
using Xunit;

namespace Praetor.Platform.Tests.Loops;

public sealed class DedicatedThreadsTests
{
    [Fact]
    public async Task Every_continuation_of_a_loop_runs_on_its_own_thread()
    {
        var inbox = Channel.CreateBounded<int>(10);
        var threads = new List<(int Id, string? Name, bool Pooled)>();
        var loop = new DedicatedThreads().RunAsync(
            "echo",
            async stopping =>
            {
                Note();
                while (await inbox.Reader.WaitToReadAsync(stopping))
                {
                    while (inbox.Reader.TryRead(out _))
                    {
                        Note();
                    }
                }

                await Task.Yield();
                Note();

                void Note()
                {
                    var thread = Thread.CurrentThread;
                    threads.Add((thread.ManagedThreadId, thread.Name, thread.IsThreadPoolThread));
                }
            },
            CancellationToken.None
        );
        for (var n = 0; n < 5; n++)
        {
            await inbox.Writer.WriteAsync(n);
            await Task.Yield();
        }

        inbox.Writer.Complete();
        await loop;
        Assert.Equal(7, threads.Count);
        Assert.Equal(("echo", false), (threads[0].Name, threads[0].Pooled));
        Assert.Single(threads.Distinct());
    }

    [Fact]
    public async Task A_loop_that_fails_at_once_or_later_fails_its_task()
    {
        var threads = new DedicatedThreads();
        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            threads.RunAsync("now", _ => throw new InvalidOperationException(), CancellationToken.None)
        );
        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            threads.RunAsync(
                "later",
                async _ =>
                {
                    await Task.Yield();
                    throw new InvalidOperationException();
                },
                CancellationToken.None
            )
        );
    }

    [Fact]
    public async Task A_cancelled_loop_cancels_its_task()
    {
        using var stop = new CancellationTokenSource();
        var loop = new DedicatedThreads().RunAsync(
            "waiting",
            stopping => Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, stopping),
            stop.Token
        );
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => loop);
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(0)]
    [InlineData(2.5)]
    public async Task A_timer_fires_on_the_loops_thread_at_its_last_setting_and_never_early(double milliseconds)
    {
        var threads = new DedicatedThreads();
        await threads.RunAsync(
            "timed",
            async _ =>
            {
                var fired = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
                using var timer = threads.CreateTimer(() => fired.SetResult(Environment.CurrentManagedThreadId));
                timer.FireIn(TimeSpan.MaxValue);
                await Task.Yield();
                var began = TimeProvider.System.GetTimestamp();
                timer.FireIn(TimeSpan.FromMilliseconds(milliseconds));

                Assert.Equal(Environment.CurrentManagedThreadId, await fired.Task);
                Assert.True(TimeProvider.System.GetElapsedTime(began).TotalMilliseconds >= milliseconds);
            },
            CancellationToken.None
        );
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public async Task A_timer_fires_once_unless_it_is_disposed(bool isDisposed, int expected)
    {
        var threads = new DedicatedThreads();
        var fired = 0;
        await threads.RunAsync(
            "timed",
            async _ =>
            {
                using var timer = threads.CreateTimer(() => fired++);
                timer.FireIn(TimeSpan.Zero);
                if (isDisposed)
                {
                    timer.Dispose();
                }

                for (var round = 0; round < 3; round++)
                {
                    await Task.Yield();
                }
            },
            CancellationToken.None
        );
        Assert.Equal(expected, fired);
    }

    [Fact]
    public async Task A_timer_that_fails_fails_the_loop()
    {
        var threads = new DedicatedThreads();
        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            threads.RunAsync(
                "timed",
                async stopping =>
                {
                    using var timer = threads.CreateTimer(static () => throw new InvalidOperationException());
                    timer.FireIn(TimeSpan.Zero);
                    await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, stopping);
                },
                CancellationToken.None
            )
        );
    }
}
