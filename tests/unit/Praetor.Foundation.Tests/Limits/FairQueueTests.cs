using System.Net;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Network;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

/// <summary>
/// A request that is admitted but not yet run holds its slot, so these tests fill the slots without any threads.
/// </summary>
public sealed class FairQueueTests
{
    private const int Processors = 2;

    private readonly TimerClock _clock = new();
    private readonly FairQueue _queue;

    public FairQueueTests() =>
        _queue = new FairQueue(Processors, new MemoryAccount(heapBytes: 1 << 30, buffersMax: 0), _clock);

    [Fact]
    public void Busy_client_may_use_all_processors_and_delays_only_itself()
    {
        var busy = Token("busy");

        var admitted = Enumerable.Range(0, 100).Count(_ => AdmitAsync(busy, RequestKind.Brief).IsCompleted);

        Assert.InRange(admitted, Processors, 2 * Processors);
        Assert.True(AdmitAsync(Token("other"), RequestKind.Brief).IsCompleted);
        Assert.True(AdmitAsync(busy, RequestKind.Exempt).IsCompleted);
    }

    /// <summary>Bug: the reads of 1,000 tokens filled the thread pool's queue, and sessions expired.</summary>
    [Fact]
    public void Ordinary_reads_share_a_concurrency_limit_that_small_reads_and_lock_queries_bypass()
    {
        var admitted = Enumerable.Range(0, 1000).Count(n => AdmitAsync(Token($"{n}")).IsCompleted);

        Assert.InRange(admitted, Processors, 2 * Processors);
        Assert.True(AdmitAsync(Token("0"), RequestKind.SmallRead).IsCompleted);
        Assert.True(AdmitAsync(Token("0"), RequestKind.LockQuery).IsCompleted);
    }

    [Fact]
    public void Expensive_work_is_queued_even_below_the_concurrency_limit()
    {
        var slots = new ExecutionSlots(2);
        for (var run = 0; run < 3; run++)
        {
            Assert.True(slots.TryTake());
            slots.Release(TimeSpan.FromMilliseconds(10));
        }

        Assert.False(slots.TryTake());
    }

    [Fact]
    public async Task Anonymous_clients_share_one_concurrency_limit_and_the_least_active_client_goes_first()
    {
        Assert.Null(await AdmitAsync(Anonymous(1)));
        var busy = AdmitAsync(Anonymous(1));
        var modest = AdmitAsync(Anonymous(2));
        Assert.False(modest.IsCompleted);

        await RunAsync(Anonymous(1), TimeSpan.FromSeconds(1));

        Assert.Same(modest, await Task.WhenAny(busy, modest));
        await RunAsync(Anonymous(2), TimeSpan.Zero);
        Assert.Null(await busy);
    }

    [Fact]
    public async Task Request_is_rejected_after_its_deadline_and_leaves_the_slot_free()
    {
        var rejected = Rejections.GetTotal(RejectionReason.QueueTimeout);
        Assert.Null(await AdmitAsync(Anonymous(1)));
        var late = AdmitAsync(Anonymous(2));

        await RunAsync(Anonymous(1), 2 * _queue.Timeout);

        Assert.Equal(RejectionReason.QueueTimeout, await late);
        Assert.True(Rejections.GetTotal(RejectionReason.QueueTimeout) > rejected);
        Assert.True(AdmitAsync(Anonymous(2)).IsCompleted);
    }

    /// <summary>One write can wake thousands of blocking queries.</summary>
    [Fact]
    public async Task Blocked_requests_count_toward_the_concurrency_limit_only_when_they_resume()
    {
        var client = Anonymous(1);
        var change = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var running = 0;
        var requests = new List<Task>();
        while (requests.Count < 1000)
        {
            Assert.True(AdmitAsync(client).IsCompleted);
            requests.Add(client.RunAsync(RequestKind.Read, change.Task, QueryAsync, static () => { }).AsTask());
        }

        Assert.Equal(1000, client.OpenCount);
        change.SetResult();
        await Task.WhenAll(requests);
        Assert.Equal(0, client.OpenCount);

        async ValueTask QueryAsync(Task changed)
        {
            await changed;
            Assert.Equal(1, Interlocked.Increment(ref running));
            Assert.Same(client, QueueClient.Current);
            Interlocked.Decrement(ref running);
        }
    }

    [Fact]
    public async Task Handler_that_throws_releases_its_slot()
    {
        Assert.Null(await AdmitAsync(Anonymous(1)));

        await Assert.ThrowsAsync<IOException>(() =>
            Anonymous(1).RunAsync(RequestKind.Read, 0, static _ => throw new IOException(), close: null).AsTask()
        );

        Assert.True(AdmitAsync(Anonymous(1)).IsCompleted);
    }

    [Fact]
    public async Task Handshake_holds_a_slot_until_its_next_read_and_has_a_size_limit()
    {
        using var first = new HandshakeLimit(_queue, IPAddress.Loopback);
        using var second = new HandshakeLimit(_queue, IPAddress.IPv6Loopback);
        await first.ResumeAsync(default);
        var waiting = second.ResumeAsync(default).AsTask();
        Assert.False(waiting.IsCompleted);

        first.Count(first.Pause());

        await waiting;
        Assert.Throws<IOException>(() => first.Pause());
    }

    [Fact]
    public void Idle_clients_are_forgotten()
    {
        using var stream = Token("streaming").Open(static () => { });
        Token("idle");

        _queue.Age();

        Assert.Equal("streaming", Assert.Single(_queue.Clients).Id.Name);
    }

    [Theory]
    [InlineData(0.80, 10, "", "")]
    [InlineData(0.83, 10, "anonymous large", "")]
    [InlineData(0.87, 10, "anonymous large", "anonymous large")]
    [InlineData(0.87, 2000, "anonymous large", "anonymous")]
    public async Task Memory_pressure_sheds_anonymous_clients_first_and_then_those_with_most_open_requests(
        double share,
        int anonymousCount,
        string rejected,
        string closed
    )
    {
        (string Name, QueueClient Client, int Count)[] clients =
        [
            ("anonymous", Anonymous(1), anonymousCount),
            ("large", Token("a"), 1000),
            ("small", Token("b"), 50),
        ];
        var closedNames = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var (name, client, _) in clients.SelectMany(static it => Enumerable.Repeat(it, it.Count)))
        {
            _ = client.Open(() => closedNames.Add(name));
        }

        _queue.Pressure.Update(share, _queue.Clients);
        var reasons = await Task.WhenAll(clients.Select(static it => AdmitAsync(it.Client)));

        Assert.Equal(
            rejected,
            string.Join(' ', clients.Where((_, i) => reasons[i] is not null).Select(static it => it.Name))
        );
        Assert.Equal(closed, string.Join(' ', closedNames));
        Assert.Null(await AdmitAsync(Token("a"), RequestKind.Brief));
    }

    /// <summary>Bug: the streams of transparent proxies grew until the server crashed, and none was closed.</summary>
    [Theory]
    [InlineData(0.83, 0)]
    [InlineData(0.87, 26)]
    public async Task Memory_pressure_closes_an_eighth_of_the_streams_of_clients_with_few_streams(
        double share,
        int expected
    )
    {
        var closed = 0;
        for (var number = 0; number < 200; number++)
        {
            _ = Token($"{number}").Open(() => closed++);
        }

        _queue.Pressure.Update(share, _queue.Clients);

        Assert.Equal(expected, closed);
        Assert.Equal(RejectionReason.MemoryPressure, await AdmitAsync(Token("new"), RequestKind.Stream));
        Assert.Null(await AdmitAsync(Token("new")));
    }

    [Fact]
    public async Task Request_is_rejected_even_if_no_slot_is_ever_released()
    {
        Assert.Null(await AdmitAsync(Anonymous(1)));
        var late = AdmitAsync(Anonymous(2));
        _queue.Age();

        _clock.Advance(2 * _queue.Timeout);
        _queue.Age();

        Assert.Equal(RejectionReason.QueueTimeout, await late.WaitAsync(TimeSpan.FromMinutes(1)));
    }

    private static Task<RejectionReason?> AdmitAsync(QueueClient client, RequestKind kind = RequestKind.Read) =>
        client.AdmitAsync(kind).AsTask();

    private ValueTask RunAsync(QueueClient client, TimeSpan duration) =>
        client.RunAsync(
            RequestKind.Read,
            duration,
            it =>
            {
                _clock.Advance(it);
                return ValueTask.CompletedTask;
            },
            close: null
        );

    private QueueClient Token(string accessor) => _queue.GetClient(ClientId.FromToken(accessor));

    private QueueClient Anonymous(int address) =>
        _queue.GetClient(ClientId.FromAddress(new IPAddress(address), ClientLevel.Anonymous));
}
