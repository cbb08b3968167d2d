using Praetor.Foundation.Limits;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

public sealed class ConnectionBudgetTests
{
    private const int MiB = 1 << 20;

    private readonly TimerClock _clock = new();
    private readonly ConnectionBudget _budget;
    private readonly List<string> _closed = [];

    public ConnectionBudgetTests() => _budget = new ConnectionBudget(static () => 10 * MiB, _clock);

    [Fact]
    public void Costliest_connection_is_closed_and_not_the_connection_that_grows_last()
    {
        using var small = Open("small", MiB);
        using var costly = Open("costly", 8 * MiB);
        Assert.Empty(_closed);

        using var last = Open("last", 2 * MiB);

        Assert.Equal(["costly"], _closed);
        Assert.Equal(3 * MiB, _budget.Held);
    }

    [Fact]
    public void Flood_of_idle_connections_displaces_its_oldest_connections_and_not_an_active_one()
    {
        using var active = Open("active", 60_000);
        using var free = Open("free", 0);
        for (var n = 0; n < 1000; n++)
        {
            Open($"{n}", 50_000);
            active.Add(8192);
            active.Add(-8192);
        }

        Assert.Equal(Enumerable.Range(0, _closed.Count).Select(static it => $"{it}"), _closed);
        Assert.InRange(_budget.Held, 9 * MiB, 10 * MiB);
    }

    /// <summary>Bug: a connection that grew after the ranking kept the sum high, so all cheap connections were closed.</summary>
    [Fact]
    public void Cheap_connections_stay_open_while_costly_connections_grow_on_other_threads()
    {
        var cheap = Enumerable.Range(0, 500).Select(_ => _budget.Open(static () => { })).ToList();
        cheap.ForEach(static it => it.Add(1000));
        var costly = Enumerable.Range(0, 2000).Select(_ => _budget.Open(static () => { })).ToList();

        Parallel.ForEach(costly, static it => it.Add(11 * MiB));

        Assert.DoesNotContain(cheap, static it => it.IsClosed);
    }

    /// <summary>Bug: only costly connections waited, so thousands of small connections outran the budget.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Connection_waits_until_a_closed_connection_has_ended_or_a_second_has_passed(bool ends)
    {
        var closed = Open("closed", 9 * MiB);
        using var costly = Open("costly", 2 * MiB);
        using var small = Open("small", 50_000);
        using var free = Open("free", 0);

        var waiting = small.WaitForRoomAsync(hasNewRequests: false).AsTask();
        Assert.False(waiting.IsCompleted);
        Assert.True(free.WaitForRoomAsync(hasNewRequests: false).AsTask().IsCompleted);

        if (ends)
        {
            closed.Dispose();
        }
        else
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
        }

        await waiting.WaitAsync(TimeSpan.FromMinutes(1));
    }

    /// <summary>Bug: closed connections waited for each other, and kept their memory meanwhile.</summary>
    [Fact]
    public async Task Connection_stops_waiting_when_it_is_closed()
    {
        using var first = Open("first", 9 * MiB);
        using var second = Open("second", 6 * MiB);
        var waiting = second.WaitForRoomAsync(hasNewRequests: true).AsTask();

        using var third = Open("third", 5 * MiB);

        await Assert.ThrowsAsync<ConnectionClosedException>(() => waiting.WaitAsync(TimeSpan.FromMinutes(1)));
        Assert.Equal(["first", "second"], _closed);
    }

    /// <summary>Bug: the streams of 190 connections delayed a session renewal by seconds.</summary>
    [Theory]
    [InlineData(1, 0)]
    [InlineData(6, 1)]
    public void Only_one_costly_connection_reads_at_a_time_while_half_of_the_budget_is_in_use(int mib, int queued)
    {
        using var costly = Open("costly", mib * MiB);
        var pool = new StalledPool();
        var before = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(pool);

        var reads = Enumerable
            .Range(0, 10)
            .Select(_ => costly.WaitForRoomAsync(hasNewRequests: true).AsTask())
            .ToList();

        SynchronizationContext.SetSynchronizationContext(before);
        Assert.Equal(queued, pool.QueuedCount);
        Assert.All(reads, it => Assert.Equal(queued == 0, it.IsCompleted));
    }

    [Fact]
    public void Blocks_that_return_after_the_connection_has_ended_change_nothing()
    {
        var charge = Open("ended", MiB);

        charge.Dispose();
        charge.Add(-4096);

        Assert.Equal(0, _budget.Held);
    }

    [Fact]
    public void Connections_give_way_to_admitted_requests()
    {
        var queue = new FairQueue(processors: 1, new MemoryAccount(100 * MiB, buffersMax: 0), _clock);
        using var charge = queue.Connections.Open(static () => { });
        charge.Add(20 * MiB);
        Assert.False(charge.IsClosed);

        using var lease = queue.GetClient("", address: null).TryLease(RequestKind.Brief, queue.Memory.Capacity);
        queue.Rebalance(stateBytes: 0, restoringBytes: 0);

        Assert.Equal((true, true), (lease is not null, charge.IsClosed));
    }

    private ConnectionCharge Open(string name, long bytes)
    {
        var charge = _budget.Open(() => _closed.Add(name));
        charge.Add(bytes);
        return charge;
    }

    private sealed class StalledPool : SynchronizationContext
    {
        public int QueuedCount { get; private set; }

        public override void Post(SendOrPostCallback d, object? state) => QueuedCount++;
    }
}
