using System.Net;
using Praetor.Foundation.Limits;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

/// <summary>The account of an agent with ACLs in a container of 512 MiB.</summary>
public sealed class MemoryAccountTests
{
    private const long HeapBytes = 384 << 20;
    private const int QueryBytes = MemoryCosts.HttpConnection + MemoryCosts.Request;

    private readonly FairQueue _queue = new(processors: 1, new MemoryAccount(HeapBytes, HeapBytes), new TimerClock())
    {
        Identify = static (token, _) => ClientId.FromToken(token),
    };

    [Fact]
    public void One_client_may_open_ten_thousand_queries_and_leaves_room_for_other_clients()
    {
        Assert.InRange(Fill(Token("busy"), RequestKind.BlockingQuery), 10_000, HeapBytes * 3 / 4 / QueryBytes);

        Assert.NotEqual(0, Fill(Token("modest"), RequestKind.BlockingQuery));
        Assert.NotEqual(0, Fill(Token("busy"), RequestKind.SmallWrite));
    }

    [Fact]
    public void Anonymous_clients_leave_room_for_the_queries_of_a_busy_token()
    {
        Fill(_queue.GetClient(ClientId.FromAddress(null, ClientLevel.Anonymous)), RequestKind.Brief);

        Assert.InRange(Fill(Token("busy"), RequestKind.BlockingQuery), 1000, 10_000);
    }

    [Theory]
    [InlineData(0.1, 0)]
    [InlineData(0.4, 0)]
    [InlineData(0.3, 0.3)]
    public void Open_queries_are_closed_when_the_state_or_a_restore_needs_their_memory(double state, double restoring)
    {
        Fill(Token("busy"), RequestKind.BlockingQuery);

        for (var round = 0; round < 50; round++)
        {
            _queue.Rebalance((long)(state * HeapBytes), (long)(restoring * HeapBytes));
        }

        var free = 0.8 - state - Math.Max(state / 2, restoring);
        Assert.InRange((double)_queue.Memory.Leased / HeapBytes, free - 0.1, free);
    }

    [Fact]
    public void Memory_pressure_closes_lock_queries_only_for_a_client_with_more_than_100()
    {
        using var held = Token("holder").Open(static () => Assert.Fail("The query was closed."), isLockQuery: true);
        Fill(Token("watcher"), RequestKind.LockQuery);

        for (var round = 0; round < 100; round++)
        {
            _queue.Pressure.Update(0.9, _queue.Clients);
        }

        Assert.Equal(100, Token("watcher").OpenCount);
    }

    [Fact]
    public void Burst_of_brief_requests_closes_no_open_request()
    {
        Fill(Token("busy"), RequestKind.Stream);
        Fill(Token("busy"), RequestKind.Brief);
        var open = Token("busy").OpenCount;

        _queue.Rebalance(stateBytes: 0, restoringBytes: 0);

        Assert.Equal(open, Token("busy").OpenCount);
    }

    [Fact]
    public void Session_renewal_gets_memory_even_when_other_clients_flood_the_agent()
    {
        for (var number = 0; number < 100; number++)
        {
            Fill(_queue.GetClient(ClientId.FromAddress(new IPAddress(number))), RequestKind.Exempt);
            Fill(Token($"{number}"), RequestKind.Read);
            Fill(Token($"{number}"), RequestKind.LockQuery);
        }

        Fill(Token("neighbour"), RequestKind.SmallRead);

        Assert.Equal(0, Fill(Token("holder"), RequestKind.Read));
        Assert.InRange(Fill(Token("holder"), RequestKind.Exempt), 10, 100);
        Assert.NotNull(_queue.TryLeaseConnection(IPAddress.Loopback, QueryBytes));
    }

    [Fact]
    public void Reserve_is_limited_and_is_released_when_its_requests_finish()
    {
        Fill(Token("busy"), RequestKind.Brief);
        var first = Token("first").TryLease(RequestKind.Exempt, QueryBytes);
        var admitted = Enumerable.Range(0, 1000).Sum(n => Fill(Token($"{n}"), RequestKind.Exempt));

        first?.Dispose();

        Assert.InRange(admitted * MemoryCosts.Request, 1, HeapBytes / 100);
        Assert.Equal(1, Fill(Token("last"), RequestKind.Exempt));
    }

    /// <summary>Bug: an idle client agent rejected a response that needed a third of its memory.</summary>
    [Fact]
    public void Large_response_may_use_the_memory_that_open_requests_do_not_use()
    {
        using var response = Token("reader").NewClaim(bytesFree: 0);
        Assert.True(response.TryResize(HeapBytes / 2));
        response.TryResize(0);

        Fill(Token("busy"), RequestKind.BlockingQuery);

        Assert.False(response.TryResize(HeapBytes / 10));
        Assert.True(response.TryResize(HeapBytes / 25));
    }

    /// <summary>Opens requests until one is rejected, and returns their number.</summary>
    private static int Fill(QueueClient client, RequestKind kind)
    {
        var count = 0;
        while (client.TryLease(kind, QueryBytes) is { } lease)
        {
            _ = client.Open(lease.Dispose, kind == RequestKind.LockQuery);
            count++;
        }

        return count;
    }

    private QueueClient Token(string accessor) => _queue.GetClient(accessor, address: null);
}
