using Praetor.Platform.Loops;
using Xunit;

namespace Praetor.Platform.Tests.Loops;

public sealed class PoolWatchdogTests
{
    [Theory]
    [InlineData(0, 1, 0)]
    [InlineData(1, 0, 8)]
    [InlineData(50, 0, 64)]
    [InlineData(2, 99, 16)]
    [InlineData(2, 100, 0)]
    public void Stalls_add_threads_up_to_a_limit_until_the_pool_has_long_been_quiet(int stalls, int quiet, int added)
    {
        var state = Enumerable
            .Range(0, stalls + quiet)
            .Aggregate(
                (Added: 0, Quiet: 500L),
                (before, at) => PoolWatchdog.Next(before, isStalled: at < stalls, processors: 4)
            );

        Assert.Equal(added, state.Added);
    }
}
