using System.Threading.Channels;
using Praetor.Consensus.Core;
using Praetor.Consensus.Transport;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Consensus.Tests.Transport;

public sealed class StallWatchTests
{
    /// <summary>
    /// One timeout that bounds a whole backlog or snapshot means that a slow link never catches up.
    /// </summary>
    [Fact]
    public void Connection_times_out_after_ten_seconds_without_progress_and_not_before()
    {
        var world = new SimWorld(1);
        var pending = Channel.CreateUnbounded<RaftMessage>();
        world.Run(
            async () =>
            {
                var isGivenUp = false;
                using var watch = new StallWatch(pending.Reader, () => isGivenUp = true, world);
                await Task.Delay(TimeSpan.FromSeconds(60), world);
                Assert.False(isGivenUp, "Nothing was sent.");

                pending.Writer.TryWrite(new RaftMessage.TimeoutNow(new ServerId("a"), new ServerId("b"), default));
                for (var piece = 0; piece < 20; piece++)
                {
                    await Task.Delay(TimeSpan.FromSeconds(8), world);
                    watch.Progressed();
                }

                Assert.False(isGivenUp, "A large message goes slowly.");
                await Task.Delay(TimeSpan.FromSeconds(12), world);
                Assert.True(isGivenUp);
                Assert.True(watch.IsStalled);
            },
            TimeSpan.FromMinutes(10)
        );
    }
}
