using Praetor.Agent.Servers;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Kv;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Agent.Tests.Servers;

/// <summary>Which calls reach a server that responds when the test says so, in simulated time.</summary>
public sealed class SharedCallsTests : IServerLink, IDisposable
{
    private readonly SimWorld _world = new(1);
    private readonly SharingMetrics _metrics = new(meters: null);
    private readonly List<(QueryOptions Request, TaskCompletionSource<ulong> Index)> _calls = [];
    private readonly SharedCalls _link;
    private ServerAddress? _server;

    public SharedCallsTests() =>
        _link = new(
            this,
            () => _server,
            new WaitSettings(TimeSpan.FromMinutes(5), TimeSpan.FromMinutes(10)),
            new Jitter(new Random(1)),
            _metrics,
            _world
        );

    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    public void Reads_that_arrive_during_a_call_share_the_next_one(ulong index) =>
        Run(async () =>
        {
            Task<ulong>[] reads = [ReadAsync(index), ReadAsync(index, seconds: 50), ReadAsync(index, seconds: 70)];
            await RespondAsync(call: 0, index: 5);
            await RespondAsync(call: 1, index: 6);
            Assert.Equal("5 6 6", string.Join(' ', await Task.WhenAll(reads)));
            Assert.Equal(2, _calls.Count);
        });

    [Fact]
    public void Reads_of_another_token_or_for_another_server_share_nothing() =>
        Run(async () =>
        {
            Task[] reads = [ReadAsync(4), ReadAsync(4, token: "other")];
            _server = new("b", "dc1", "b:8300", UsesTls: false);
            var third = ReadAsync(4);
            Assert.Equal(3, _calls.Count);
            _calls.ForEach(static it => it.Index.SetResult(5));
            await Task.WhenAll([.. reads, third]);
        });

    [Fact]
    public void Call_that_hangs_does_not_hold_up_later_reads() =>
        Run(async () =>
        {
            var (first, second) = (ReadAsync(0), ReadAsync(0));
            await PassAsync(0.02);
            await RespondAsync(call: 1, index: 6);
            Assert.Equal((false, 6UL), (first.IsCompleted, await second));
        });

    [Fact]
    public void Caller_that_gives_up_does_not_end_the_wait_of_others() =>
        Run(async () =>
        {
            var (first, second) = (ReadAsync(4), ReadAsync(4));
            _calls[0].Index.SetException(new OperationCanceledException());
            await RespondAsync(call: 1, index: 6);
            Assert.Equal((true, 6UL), (first.IsCanceled, await second));
        });

    [Fact]
    public void Each_shared_blocking_query_keeps_its_own_timeout() =>
        Run(async () =>
        {
            var (first, brief, unlimited) = (ReadAsync(4), ReadAsync(4, seconds: 10), ReadAsync(4, seconds: 100));
            await PassAsync(11);
            await RespondAsync(call: 1, index: 4);
            Assert.Equal((0UL, 4UL), (_calls[1].Request.MinQueryIndex, await brief));
            await PassAsync(49);
            await RespondAsync(call: 0, index: 4);
            await RespondAsync(call: 2, index: 5);
            Assert.Equal(40, _calls[2].Request.MaxQueryTime.ToTimeSpan().TotalSeconds, precision: 1);
            Assert.Equal((4UL, 5UL), (await first, await unlimited));
        });

    [Fact]
    public void Restore_ends_all_shared_blocking_queries() =>
        Run(async () =>
        {
            Task[] reads = [ReadAsync(4), ReadAsync(4)];
            await RespondAsync(call: 0, index: 2);
            await RespondAsync(call: 1, index: 2);
            await Task.WhenAll(reads);
            Assert.Equal(0UL, _calls[1].Request.MinQueryIndex);
        });

    public void Dispose() => _metrics.Dispose();

    async ValueTask<RpcResult<TReply>> IServerLink.CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        _calls.Add((Assert.IsType<KeyRequest>(request), new()));
        return (TReply)(object)new IndexedDirEntries { Index = await _calls[^1].Index.Task };
    }

    private void Run(Func<Task> test) => _world.Run(test, TimeSpan.FromHours(1));

    private Task PassAsync(double seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), _world, CancellationToken.None);

    private async Task RespondAsync(int call, ulong index)
    {
        await PassAsync(0.001);
        _calls[call].Index.SetResult(index);
    }

    private async Task<ulong> ReadAsync(ulong index, int seconds = 60, string token = "")
    {
        var request = new KeyRequest
        {
            Key = "k",
            Token = token,
            MinQueryIndex = index,
            MaxQueryTime = GoDuration.FromSeconds(seconds),
        };
        return (await _link.CallAsync(KvMethods.Get, request, CancellationToken.None)).Value.Index;
    }
}
