using Praetor.Foundation.Limits;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

public sealed class ByteBudgetTests
{
    private const int BytesMax = 6400;

    private readonly TimerClock _clock = new();
    private readonly FairQueue _queue;

    public ByteBudgetTests() => _queue = new FairQueue(processors: 1, BytesMax, _clock);

    [Fact]
    public async Task Lone_client_may_use_everything_and_another_still_gets_a_little()
    {
        using var large = ClaimOf("a");
        using var small = ClaimOf("b");

        Assert.True(await large.ResizeAsync(BytesMax, default));
        Assert.False(await large.ResizeAsync(BytesMax + 1, default));
        Assert.True(await small.ResizeAsync(BytesMax / 64, default));
        Assert.False(small.TryResize((BytesMax / 64) + 1));
    }

    [Fact]
    public async Task Free_memory_goes_to_the_client_that_holds_least_and_the_other_waits_until_its_deadline()
    {
        using var held = ClaimOf("a");
        using var earlier = ClaimOf("a");
        using var later = ClaimOf("b");
        Assert.True(held.TryResize(BytesMax));
        var earlierWait = earlier.ResizeAsync(1000, default).AsTask();
        var laterWait = later.ResizeAsync(1000, default).AsTask();

        held.TryResize(BytesMax - 1000);
        _clock.Advance(_queue.Timeout);

        Assert.Equal((false, true), (await earlierWait, await laterWait));
    }

    /// <summary>Requests on the server port announce no length, so each holds memory while it waits for more.</summary>
    [Fact]
    public async Task Claims_that_grow_in_steps_do_not_wait_for_each_other_for_ever()
    {
        await Task.WhenAll(Enumerable.Range(0, 200).Select(GrowAsync)).WaitAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(0, _queue.Memory.Held);

        async Task GrowAsync(int number)
        {
            using var claim = ClaimOf($"{number % 3}");
            for (var bytes = 50; bytes < BytesMax / 2; bytes *= 2)
            {
                Assert.True(await claim.ResizeAsync(bytes, default));
                Assert.InRange(_queue.Memory.Held, bytes, BytesMax * 5 / 4);
                await Task.Yield();
            }
        }
    }

    private BudgetClaim ClaimOf(string token) => _queue.ClientOf(ClientId.OfToken(token)).NewClaim(bytesFree: 0);
}
