using Praetor.Agent.Loops;
using Praetor.Foundation.Loops;
using Praetor.Model.Rpc;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Agent.Tests.Loops;

public sealed class QueryWatchTests
{
    /// <summary>
    /// Bug: a server that stops responds to waiting queries at once. The watch asked again without a pause, and since
    /// such a call completes without waiting where the server is in the process, the agent did not end.
    /// </summary>
    [Fact]
    public async Task Unchanged_response_delays_the_next_query()
    {
        using var stopping = new CancellationTokenSource();
        var calls = 0;
        using var watch = new QueryWatch<string, string>(
            "web",
            Ask,
            static () => { },
            static (_, _) => { },
            new TimerClock(),
            new Jitter(new Random(1))
        );

        var running = watch.RunAsync(stopping.Token);

        // The first response is new, the second is not.
        Assert.Equal(2, calls);
        stopping.Cancel();
        await running;

        ValueTask<RpcResult<WatchResult<string>>> Ask(string thing, ulong index, CancellationToken cancellationToken)
        {
            Assert.True(++calls < 10, "there is no pause");
            return new(new WatchResult<string>(5, "answer"));
        }
    }

    /// <summary>Bug: the loop slept on, and used the last response until something else changed.</summary>
    [Fact]
    public async Task An_unexpected_exception_in_a_watch_wakes_its_loop_and_ends_it()
    {
        var isWoken = false;
        var watches = new QueryWatches<string, string>(
            static (_, _, _) => throw new InvalidOperationException("bug"),
            () => isWoken = true,
            static (_, _) => { },
            new TimerClock(),
            new Jitter(new Random(1))
        );
        HashSet<string> things = ["web"];

        watches.Follow(things, CancellationToken.None);

        Assert.True(isWoken);
        Assert.NotEqual(0, watches.Version);
        Assert.Throws<InvalidOperationException>(() => watches.Follow(things, CancellationToken.None));
        await watches.StopAsync();
    }
}
