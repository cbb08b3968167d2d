using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Loops;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Acl.Tests.Tokens;

public sealed class ReplyCacheTests
{
    [Fact]
    public async Task First_call_for_a_key_sets_no_timer()
    {
        var (tasks, clock) = (new ChildTasks(NullLogger.Instance), new CountingClock());
        using var stop = new CancellationTokenSource();
        var running = tasks.RunAsync(stop.Token);
        var cache = new ReplyCache<string>(TimeSpan.Zero, new AclSettings(), tasks, clock);

        await cache.GetAsync("key", static _ => ValueTask.FromResult<RpcResult<string>>("reply"), stop.Token);
        stop.Cancel();
        await Task.WhenAny(running);

        Assert.Equal(0, clock.Timers);
    }

    private sealed class CountingClock : TimeProvider
    {
        public int Timers { get; private set; }

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Timers++;
            return base.CreateTimer(callback, state, dueTime, period);
        }
    }
}
