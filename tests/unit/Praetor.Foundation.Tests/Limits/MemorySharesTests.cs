using Praetor.Foundation.Limits;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

public sealed class MemorySharesTests
{
    [Fact]
    public void Shares_add_up_to_the_heap_limit()
    {
        Assert.Equal(100, Sum(typeof(MemoryShares)));
        Assert.Equal(MemoryShares.Caches.Percent, Sum(typeof(MemoryShares.OfCaches)));
        Assert.InRange(Sum(typeof(MemoryShares.OfRequests)), 0, MemoryShares.Requests.Percent / 2);
    }

    [Fact]
    public void Second_full_state_fits_into_the_memory_that_the_agent_can_free() =>
        Assert.InRange(
            MemoryShares.State.Percent + MemoryShares.StateReserve.Percent,
            0,
            MemoryShares.Caches.Percent + MemoryShares.Requests.Percent
        );

    private static double Sum(Type table) =>
        table.GetFields().Sum(static it => Assert.IsType<MemoryShare>(it.GetValue(null)).Percent);
}
