using Praetor.Foundation.Limits;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

public sealed class ByteBudgetTests
{
    private const int BytesMax = 6400;

    private readonly TimerClock _clock = new();
    private readonly FairQueue _queue;

    public ByteBudgetTests() =>
        _queue = new FairQueue(processors: 1, new MemoryAccount(heapBytes: 1 << 30, BytesMax), _clock);

    [Fact]
    public async Task Single_client_may_use_the_whole_budget_but_another_client_still_gets_a_minimum()
    {
        using var large = CreateClaim("a");
        using var small = CreateClaim("b");

        Assert.True(await large.ResizeAsync(BytesMax, default));
        Assert.False(await large.ResizeAsync(BytesMax + 1, default));
        Assert.True(await small.ResizeAsync(BytesMax / 64, default));
        Assert.False(small.TryResize((BytesMax / 64) + 1));
    }

    [Fact]
    public async Task Free_memory_goes_to_the_client_that_holds_least_and_the_other_waits_until_its_deadline()
    {
        using var held = CreateClaim("a");
        using var earlier = CreateClaim("a");
        using var later = CreateClaim("b");
        Assert.True(held.TryResize(BytesMax));
        var earlierWait = earlier.ResizeAsync(1000, default).AsTask();
        var laterWait = later.ResizeAsync(1000, default).AsTask();

        held.TryResize(BytesMax / 3);
        _clock.Advance(_queue.Timeout);

        Assert.Equal((false, true), (await earlierWait, await laterWait));
    }

    /// <summary>Bug: two datacenters each held the memory that the other's requests waited for.</summary>
    [Fact]
    public async Task Running_request_grows_without_waiting_and_new_requests_leave_memory_for_it()
    {
        using var begun = CreateClaim("a");
        Assert.True(begun.TryResize(200));
        var admitted = Enumerable.Range(0, 100).Count(n => CreateClaim($"{n}").TryResize(200, isNew: true));

        var fitting = begun.ResizeAsync(BytesMax / 2, default).AsTask();
        var excessive = begun.ResizeAsync(BytesMax, default).AsTask();

        Assert.True(fitting.IsCompleted && excessive.IsCompleted);
        Assert.Equal((16, true, false), (admitted, await fitting, await excessive));
    }

    [Fact]
    public void Newer_slow_client_is_disconnected_only_when_another_request_lacks_memory()
    {
        var disconnected = new List<string>();
        foreach (var name in (string[])["older", "newer", "fast"])
        {
            _clock.Advance(TimeSpan.FromSeconds(3));
            var claim = CreateClaim(name);
            Assert.True(claim.TryResize(BytesMax / 4));
            claim.BeginTransfer(() => disconnected.Add(name));
        }

        _queue.Rebalance(stateBytes: 0, restoringBytes: 0);
        Assert.Empty(disconnected);

        using var other = CreateClaim("other");
        Assert.False(other.TryResize(BytesMax / 2));
        _queue.Rebalance(stateBytes: 0, restoringBytes: 0);
        Assert.Equal(["newer"], disconnected);
    }

    private BudgetClaim CreateClaim(string token) => _queue.GetClient(ClientId.FromToken(token)).NewClaim(bytesFree: 0);
}
