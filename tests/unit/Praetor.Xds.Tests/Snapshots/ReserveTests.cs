using System.Threading.Channels;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;
using Praetor.TestKit.Clocks;
using Praetor.Xds.Snapshots;
using Xunit;

namespace Praetor.Xds.Tests.Snapshots;

/// <summary>
/// Bug: each caller's copy of one service was within all limits, and together they ended the streams of hundreds of callers. Here
/// an upstream is the pieces that it needs, of which the graph sees only the sizes.
/// </summary>
public sealed class ReserveTests : IAsyncDisposable
{
    private const long BytesMax = 512 << 20;

    private static readonly Authorizer ReadsAll = new(new RuleSet([], allowsByDefault: true), "");
    private static readonly Upstream Database = new("db", 1, 300 << 10);
    private static readonly Upstream Large = new("a-large", 60, 128 << 10);

    private readonly CancellationTokenSource _stopping = new();
    private readonly Channel<FactNode> _asked = Channel.CreateUnbounded<FactNode>();
    private readonly TimerClock _clock = new();
    private readonly FactGraph _graph;
    private readonly List<Task> _running = [];
    private int _tokens;
    private int _wakes;

    public ReserveTests()
    {
        _graph = new FactGraph(
            new Site("dc1", AllowsByDefault: false, []),
            (_, node, ended) => _asked.Writer.WriteAsync(node, ended).AsTask(),
            BytesMax,
            NullLogger.Instance
        );
        _running.Add(_graph.RunAsync(_stopping.Token));
    }

    [Theory]
    [InlineData(1, 60, 128 << 10)]
    [InlineData(4, 1, 1 << 20)]
    [InlineData(40, 1, 48 << 10)]
    public async Task Large_or_many_services_displace_only_each_other(int names, int pieces, int bytes)
    {
        var others = Enumerable.Range(0, names).Select(it => new Upstream($"a-{it}", pieces, bytes));

        var callers = await ConnectAsync(250, [.. others, Database]);

        Assert.DoesNotContain(callers, static it => it.IsBeyondShare(0));
        Assert.All(callers, static it => Assert.Contains("db", ServedOf(it)));
        Assert.Equal(names + 1, ServedOf(callers[0]).Length);
        Assert.Contains(
            callers,
            static it =>
                it.Read() is { IsPartial: true, Notes: [var note, ..] }
                && note.EndsWith("short of memory", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task What_a_chain_leads_to_counts_for_its_upstream_and_not_for_its_target()
    {
        var callers = await ConnectAsync(250, [new("db", 20, Database.Bytes) { ReadFor = "a-router" }, Database]);

        Assert.All(callers, static it => Assert.Contains("db", ServedOf(it)));
        Assert.Contains(callers, static it => ServedOf(it) is ["db"]);
    }

    [Fact]
    public async Task Service_that_wants_far_more_than_the_others_gets_less_than_half()
    {
        var callers = await ConnectAsync(250, [Large, new("db", 1, 1 << 20)]);

        Assert.All(callers, static it => Assert.Contains("db", ServedOf(it)));
    }

    [Fact]
    public async Task Further_token_does_not_render_a_contended_service_before_a_division()
    {
        await ConnectAsync(70, [Large]);
        var (late, bytes) = (Follow(new Proxy([Large])), _graph.Bytes);

        Assert.True(late.Read().IsWaiting);
        Assert.InRange(_graph.Bytes, bytes, bytes + 1024);
        Assert.True(_graph.DivisionDue.IsCompleted);

        _graph.Divide();
        Assert.Empty(ServedOf(late));
    }

    [Fact]
    public async Task Moderate_service_with_thousands_of_callers_is_suspended_for_some()
    {
        var callers = await ConnectAsync(2600, [new("a", 1, 180 << 10), new("db", 1, 20 << 10)]);

        Assert.InRange(_graph.Bytes, 0, BytesMax / 8 * 7);
        Assert.All(callers, static it => Assert.Contains("db", ServedOf(it)));
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(1, false)]
    [InlineData(3, false)]
    public void Callers_that_share_a_token_stay_within_its_share_and_the_memory(int tokens, bool allowsEverything)
    {
        var rights = allowsEverything ? Authorizer.ManageAll : Authorizer.DenyAll;
        var callers = Connect(
            600,
            tokens,
            rights,
            static it => [new Clusters("a", it, 1 << 20), new Clusters("db", it, 100 << 10)]
        );

        Assert.All(callers, static it => Assert.Contains("db", ServedOf(it)));
        Assert.Equal(["a", "db"], ServedOf(callers[0]));
    }

    /// <summary>Bug: what tokens share belonged to no copy, so large routes for different callers filled the memory.</summary>
    [Theory]
    [InlineData(1, 3, 300)]
    [InlineData(1, 3, 1)]
    [InlineData(2, 6, 300)]
    [InlineData(10, 20, 1)]
    public void Large_shared_parts_are_suspended_for_all_their_callers_at_once(
        int callersEach,
        int services,
        int tokens
    )
    {
        var callers = Connect(
            300,
            tokens,
            tokens == 1 ? Authorizer.ManageAll : ReadsAll,
            it => [.. RoutesOf($"a-{it / callersEach}", services), new Routes("db")]
        );

        Assert.All(callers, static it => Assert.Contains("db", ServedOf(it)));

        // Three quarters of the memory hold 384 of these parts.
        Assert.InRange(callers.Sum(static it => ServedOf(it).Length - 1) / callersEach, 300, 448);
    }

    [Fact]
    public void What_a_proxy_repeats_of_a_shared_part_counts_for_that_service()
    {
        var callers = Connect(
            600,
            600,
            ReadsAll,
            static it => [new Routes("a") { IsRepeated = true }, new Clusters("db", it, 20 << 10)]
        );

        Assert.All(callers, static it => Assert.Contains("db", ServedOf(it)));
    }

    [Fact]
    public void Token_near_its_share_stops_paying_for_shared_parts_that_only_others_read()
    {
        var first = _graph.Follow(new Proxy([]), "first", ReadsAll, static () => { });
        foreach (var prefix in Enumerable.Range(0, 26))
        {
            var proxy = new Proxy([.. RoutesOf($"{prefix}", 10)]);
            using var before = _graph.Follow(proxy, "first", ReadsAll, static () => { });
            Settle([before, _graph.Follow(proxy, $"{prefix}", ReadsAll, static () => { }), first]);
        }

        Assert.InRange(_graph.Bytes, BytesMax / 2, BytesMax);
    }

    [Fact]
    public async Task Token_beyond_its_share_pauses_no_other_and_ends_if_a_division_frees_nothing()
    {
        var large = (await ConnectAsync(1, [Database]))[0];

        Assert.False(large.IsBeyondShare(BytesMax / 2));
        Assert.Empty(ServedOf(Follow(new Proxy([]))));

        _graph.Divide();
        _graph.EndPause();
        Assert.True(large.IsBeyondShare(BytesMax / 2));
    }

    [Fact]
    public async Task Usual_proxies_keep_their_upstreams_and_are_not_paused_for_ever()
    {
        var callers = await ConnectAsync(2100, [.. "abcd".Select(static it => new Upstream($"{it}", 1, 50 << 10))]);

        Assert.InRange(_graph.Bytes, BytesMax / 8 * 7, BytesMax);
        Assert.All(callers, static it => Assert.Equal(4, ServedOf(it).Length));
        Assert.False(_graph.DivisionDue.IsCompleted);
    }

    [Fact]
    public async Task Pause_stops_rendering_and_its_end_wakes_the_stream()
    {
        var running = (await ConnectAsync(1, [Database]))[0];
        running.IsBeyondShare(BytesMax);
        var (late, bytes) = (Follow(new Proxy([Database])), _graph.Bytes);

        Assert.True(late.Read().IsWaiting);
        Assert.Equal(["db"], ServedOf(running));
        Assert.InRange(_graph.Bytes, 0, bytes);

        _wakes = 0;
        _graph.EndPause();
        Assert.Equal(2, _wakes);
    }

    [Fact]
    public async Task Answer_that_grows_during_a_pause_is_asked_for_again_afterwards()
    {
        var (lease, indexes) = (Follow(new Piece("db", 0, 0)), Channel.CreateUnbounded<ulong>());
        var calls = 0;
        var runner = new QueryRunner(AskAsync, _clock, new Jitter(new Random(1)), NullLogger.Instance);
        _running.Add(runner.FollowAsync(_graph, await AskedAsync(), _stopping.Token));
        Assert.True(lease.Read().IsWaiting);

        lease.IsBeyondShare(0);
        _graph.EndPause();

        Assert.Equal(
            [0UL, 0, 1],
            await indexes.Reader.ReadAllAsync(_stopping.Token).Take(3).ToArrayAsync(_stopping.Token)
        );
        Assert.Equal("answer 2", lease.Read().Value);

        async ValueTask<RpcResult<Answer>> AskAsync(FactNode query, Scope asker, ulong index, CancellationToken ended)
        {
            lease.IsBeyondShare(++calls == 1 ? BytesMax : 0);
            indexes.Writer.TryWrite(index);
            await (index == 0 ? Task.CompletedTask : new TaskCompletionSource().Task).WaitAsync(ended);
            return new Answer(1, $"answer {calls}") { Bytes = 1 << 20 };
        }
    }

    [Fact]
    public async Task Keeper_frees_the_reserve_and_resumes_a_service_when_memory_is_free_again()
    {
        var callers = await ConnectAsync(50, [Large]);
        var other = Follow(new Proxy([]));
        other.IsBeyondShare(BytesMax / 8);
        other.Read();

        _running.Add(new ReserveKeeper(_graph, _clock, NullLogger.Instance).RunAsync(_stopping.Token));
        await AdvanceUntilAsync(() => !_graph.IsPaused);
        Assert.InRange(_graph.Bytes, BytesMax / 2, BytesMax / 5 * 4);
        Assert.Empty(ServedOf(callers[^1]));

        callers[..^1].ForEach(static it => it.Dispose());
        _wakes = 0;
        await AdvanceUntilAsync(() => Volatile.Read(ref _wakes) > 0);
        Assert.True(callers[^1].Read().IsWaiting);
    }

    [Fact]
    public async Task Keeper_tries_a_service_again_that_was_too_large_for_any_caller()
    {
        _running.Add(new ReserveKeeper(_graph, _clock, NullLogger.Instance).RunAsync(_stopping.Token));
        var caller = Follow(new Proxy([Database]));
        caller.Read();
        Answer(await AskedAsync(), "piece", BytesMax / 2);

        caller.Read();

        await AdvanceUntilAsync(() => caller.Read().IsWaiting && _asked.Reader.TryPeek(out _));
    }

    [Fact]
    public async Task Lists_of_transparent_callers_share_a_bound_and_lose_a_crowded_prefix_first()
    {
        string[] names = [.. Enumerable.Range(0, 2000).Select(static it => $"a-{it:D250}"), "db"];
        var lists = Enumerable
            .Range(0, 100)
            .Select(it => Follow(new AllowedUpstreamsQuery($"web{it}", false)))
            .ToList();

        foreach (var _ in lists)
        {
            Answer(await AskedAsync(), names, HeapSize.OfList(names, HeapSize.OfText));
        }

        Assert.InRange(_graph.Bytes, 0, BytesMax / 12);
        Assert.All(lists, static it => Assert.Contains("db", ServedOf(it)));
        Assert.Single(lists[0].Read().Notes);
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await Task.WhenAll(_running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stopping.Dispose();
    }

    private static string[] ServedOf(FactLease caller) => Assert.IsType<string[]>(caller.Read().Value);

    private static IEnumerable<Routes> RoutesOf(string prefix, int count) =>
        Enumerable.Range(0, count).Select(it => new Routes($"{prefix}-{it}"));

    /// <summary>Connects callers whose upstreams need no answers.</summary>
    private List<FactLease> Connect(int count, int tokens, Authorizer rights, Func<int, Part<string>[]> upstreamsOf)
    {
        var callers = Enumerable
            .Range(0, count)
            .Select(it =>
                _graph.Follow(
                    new Proxy(upstreamsOf(it)) { Name = $"web{it}" },
                    $"t{it % tokens}",
                    rights,
                    static () => { }
                )
            )
            .ToList();
        Settle(callers);
        return callers;
    }

    /// <summary>Takes the steps of the streams and of the keeper until none is due. No stream may end, and the reserve must then be free.</summary>
    private void Settle(List<FactLease> callers)
    {
        for (callers.ForEach(Serve); _graph.DivisionDue.IsCompleted; callers.ForEach(Serve))
        {
            _graph.Divide();
            _graph.EndPause();
        }

        Assert.InRange(_graph.Bytes, 0, BytesMax / 8 * 7);

        static void Serve(FactLease caller)
        {
            caller.Read();
            Assert.False(caller.IsBeyondShare(0));
        }
    }

    /// <summary>Connects one caller after the other, answers its queries, and takes the steps of the keeper.</summary>
    private async Task<List<FactLease>> ConnectAsync(int count, Upstream[] upstreams)
    {
        var (callers, scopes) = (new List<FactLease>(), new List<Scope>());
        while (callers.Count < count)
        {
            callers.Add(Follow(new Proxy(upstreams)));
            using var probe = _graph.Follow(
                new Piece("probe", 0, 0),
                $"t{scopes.Count}",
                Authorizer.DenyAll,
                static () => { }
            );
            while (scopes.Count < callers.Count)
            {
                scopes.AddRange(
                    (await AskedAsync()).Scope is var scope && scope.Token == $"t{scopes.Count}" ? [scope] : []
                );
            }

            // As with the keeper, one division decides for several new callers.
            var isLastOfBatch = (count - callers.Count) % 50 == 0;
            for (Serve(callers.Count - 1); _graph.IsPaused || (isLastOfBatch && _graph.DivisionDue.IsCompleted); )
            {
                _graph.Divide();
                _graph.EndPause();
                Enumerable.Range(0, callers.Count).ToList().ForEach(Serve);
            }
        }

        return callers;

        void Serve(int caller)
        {
            callers[caller].Read();
            foreach (var node in scopes[caller].Nodes.Values)
            {
                if (node is { Fact: Piece piece, State.IsWaiting: true })
                {
                    Answer(node, "piece", piece.Bytes);
                }
            }

            // The second read notices a shortage that the first has caused.
            callers[caller].Read();
            callers[caller].Read();
        }
    }

    private async Task AdvanceUntilAsync(Func<bool> isReached)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(1), TimeProvider.System);
        while (!isReached())
        {
            Assert.False(deadline.IsCancellationRequested, "the keeper has not acted");
            _clock.Advance(TimeSpan.FromSeconds(1));
            await Task.Yield();
        }
    }

    private FactLease Follow(Fact fact) => _graph.Follow(fact, $"t{_tokens++}", Authorizer.DenyAll, () => _wakes++);

    private ValueTask<FactNode> AskedAsync() => _asked.Reader.ReadAsync(TestContext.Current.CancellationToken);

    private void Answer(FactNode query, object value, long bytes) =>
        _graph.Publish(query, query.State!, new FactState { Value = value, OwnBytes = bytes });

    private sealed record Piece(string Service, int Number, int Bytes) : Query<string>
    {
        public override string Subject => "a piece";

        public override ValueTask<RpcResult<Answer>> AskAsync(Asking asking, CancellationToken cancellationToken) =>
            throw new NotSupportedException();
    }

    private sealed record Upstream(string Service, int Count, int Bytes) : Part<string>
    {
        public string ReadFor { get; init; } = Service;

        public override string Subject => ReadFor;

        public override string Owner => Service;

        public IEnumerable<Piece> Pieces() => Enumerable.Range(0, Count).Select(it => new Piece(Service, it, Bytes));

        protected override string? Render(Snapshot snapshot) =>
            Pieces().Count(it => snapshot.Read(it) is not null) == Count ? ReadFor : null;
    }

    private sealed record Clusters(string Service, int Caller, int Bytes) : Part<string>
    {
        public override string Subject => Service;

        protected override string Render(Snapshot snapshot)
        {
            snapshot.Budget.Charge(Bytes);
            return Service;
        }
    }

    private sealed record Routes(string Service) : Part<string>
    {
        public const int Bytes = 1 << 20;

        public bool IsRepeated { get; init; }

        public override string Subject => Service;

        public override bool IsCommon => true;

        protected override string Render(Snapshot snapshot)
        {
            snapshot.Budget.Charge(Bytes);
            return Service;
        }
    }

    private sealed record Proxy(Part<string>[] Upstreams) : Part<string[]>
    {
        public string Name { get; init; } = "web";

        public override string ProxyIdentity => Name;

        public override string Subject => "the proxy";

        public override long BytesMax => ProxyBytesMax;

        public override Omission Omits => Omission.Excess;

        protected override string[] Render(Snapshot snapshot)
        {
            var served = Array.FindAll(Upstreams, it => snapshot.Read(it, it.Subject) is not null);
            snapshot.Budget.Charge(Routes.Bytes * served.Count(static it => it is Routes { IsRepeated: true }));
            return Array.ConvertAll(served, static it => it.Subject);
        }
    }
}
