using System.Threading.Channels;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Model.Catalog;
using Praetor.Model.Chains;
using Praetor.Model.Rpc;
using Praetor.Xds.Delta;
using Praetor.Xds.Resources;
using Praetor.Xds.Snapshots;
using Xunit;

namespace Praetor.Xds.Tests.Snapshots;

public sealed class FactGraphTests : IAsyncDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly Channel<(FactNode Node, CancellationToken Ended)> _asked = Channel.CreateUnbounded<(
        FactNode,
        CancellationToken
    )>();
    private readonly FactGraph _graph;
    private readonly Task _running;
    private int _wakes;

    public FactGraphTests()
    {
        _graph = new FactGraph(new Site("dc1", AllowsByDefault: false, []), FollowAsync, 1 << 30, NullLogger.Instance);
        _running = _graph.RunAsync(_stopping.Token);
    }

    [Fact]
    public async Task Tokens_that_read_all_share_one_query_and_one_value()
    {
        using var one = Follow("one", Authorizer.ManageAll);
        using var two = Follow("two", Authorizer.ManageAll);

        Answer((await AskedAsync()).Node, "a");

        Assert.Equal("A", one.Read().Value);
        Assert.Same(one.Read(), two.Read());
        Assert.Equal(2, _wakes);
    }

    /// <summary>Bug: an upstream's subsets, each with a copy of its long addresses, exhausted the memory of its callers' agents.</summary>
    [Fact]
    public async Task Subsets_share_the_memory_of_their_service_and_keep_the_healthy_instances()
    {
        var healthy = new Instance
        {
            Host = "10.0.0.1",
            Port = 1,
            Place = new(new string('r', 1000), ""),
        };
        var found = new Instances(
            "",
            "",
            [.. Enumerable.Repeat(healthy with { Health = HealthStatus.Critical }, 5000), healthy]
        );

        var first = await AnsweredAsync("db", "a");
        using var second = await AnsweredAsync("db", "b");
        using var other = await AnsweredAsync("DB", "a");

        Assert.Equal((found, found), (first.Read().Value, other.Read().Value));
        var kept = Assert.IsType<Instances>(second.Read().Value).All;
        Assert.InRange(kept.Count, 2000, 3000);
        Assert.Equal(healthy, kept[0]);
        Assert.Single(second.Read().Notes);

        first.Dispose();
        using var third = await AnsweredAsync("db", "c");
        Assert.InRange(Assert.IsType<Instances>(third.Read().Value).All.Count, 4900, 5001);

        async Task<FactLease> AnsweredAsync(string service, string filter)
        {
            var lease = _graph.Follow(
                new MeshInstancesQuery(service, "", filter),
                "web",
                Authorizer.DenyAll,
                static () => { }
            );
            Answer((await AskedAsync()).Node, found, found.HeapBytes());
            return lease;
        }
    }

    /// <summary>Bug: each spelling of a proxy's ID kept a copy of its registration, which counted for nothing.</summary>
    [Fact]
    public async Task Registration_counts_for_the_token_that_follows_it()
    {
        using var lease = _graph.Follow(new RegisteredProxy("p", "n"), "web", Authorizer.DenyAll, static () => { });
        lease.Read();
        var service = new NodeService { Tags = [.. Enumerable.Repeat(new string('t', 1 << 20), 300)] };

        Answer((await AskedAsync()).Node, new Dictionary<string, NodeService> { ["p"] = service });
        lease.Read();

        Assert.True(lease.IsBeyondShare(0));
    }

    /// <summary>Bug: each token asked for itself, and a change of any intention wakes all these queries.</summary>
    [Fact]
    public async Task Transparent_proxies_of_a_service_share_its_upstreams()
    {
        var upstreams = new AllowedUpstreamsQuery("web", AreDestinations: false);
        using var one = _graph.Follow(upstreams, "one", Authorizer.ManageAll, static () => { });
        using var two = _graph.Follow(upstreams, "two", Authorizer.ManageAll, static () => { });

        Answer((await AskedAsync()).Node, "db");

        Assert.Equal(("db", "db"), (one.Read().Value, two.Read().Value));
    }

    [Fact]
    public async Task A_token_with_fewer_rights_never_sees_the_shared_answer()
    {
        using var all = Follow("all", Authorizer.ManageAll);
        Answer((await AskedAsync()).Node, "secret");
        Assert.Equal("SECRET", all.Read().Value);

        using var few = Follow("few", Authorizer.DenyAll);

        Assert.Null(few.Read().Value);
        Assert.Equal("few", _graph.AskerOf((await AskedAsync()).Node, attempt: 0)?.Token);
    }

    /// <summary>Bug: each caller asked another datacenter itself, so one failover with hundreds of callers kept the servers of both busy.</summary>
    [Theory]
    [InlineData("global", "global", true)]
    [InlineData("local", "local", true)]
    [InlineData("global", "local", false)]
    [InlineData("global", "limited", false)]
    [InlineData("global", "narrow", false)]
    [InlineData("local", "global", false)]
    [InlineData("limited", "limited", false)]
    public async Task Tokens_share_the_instances_of_another_datacenter_if_they_may_read_the_same_there(
        string first,
        string second,
        bool isShared
    )
    {
        var endpoints = new LoadAssignment("db", new MeshInstancesQuery("db", "dc2", ""));
        using var one = _graph.Follow(endpoints, "one", RightsOf(first), static () => { });
        one.Read();
        var query = (await AskedAsync()).Node;
        Answer(query, new Instances("", "", []));

        using var two = _graph.Follow(endpoints, "two", RightsOf(second), static () => { });

        Assert.NotNull(one.Read().Value);
        Assert.Same(isShared ? one.Read().Value : null, two.Read().Value);
        Assert.Equal(first == "local" ? "" : "one", _graph.AskerOf(query, attempt: 0)?.Token);
    }

    [Fact]
    public async Task Another_datacenter_is_asked_for_global_tokens_only_with_one_of_them()
    {
        var gateways = new MeshGatewaysQuery("dc2");
        var first = _graph.Follow(gateways, "first", RightsOf("global"), static () => { });
        var query = (await AskedAsync()).Node;
        using var local = _graph.Follow(gateways, "local", RightsOf("local"), static () => { });
        using var second = _graph.Follow(gateways, "second", RightsOf("global"), static () => { });

        first.Dispose();

        Assert.Equal("second", _graph.AskerOf(query, attempt: 0)?.Token);
    }

    /// <summary>Bug: all were asked with the oldest token, and waited for its turns behind thousands of queries of one proxy.</summary>
    [Fact]
    public async Task A_common_query_is_asked_with_the_token_that_needed_it()
    {
        using var older = _graph.Follow(new Capitals(), "older", Authorizer.ManageAll, static () => { });
        using var lease = Follow("own", Authorizer.ManageAll);

        Assert.Equal("own", _graph.AskerOf((await AskedAsync()).Node, attempt: 0)?.Token);
    }

    [Fact]
    public async Task A_query_goes_on_with_another_token_and_ends_with_its_last_reader()
    {
        var (one, two) = (Follow("one", Authorizer.ManageAll), Follow("two", Authorizer.ManageAll));
        var (node, ended) = await AskedAsync();

        one.Dispose();
        Assert.Equal("two", _graph.AskerOf(node, attempt: 0)?.Token);
        Assert.False(ended.IsCancellationRequested);

        two.Dispose();
        Assert.True(ended.IsCancellationRequested);
    }

    [Theory]
    [InlineData("refused")]
    [InlineData("bug")]
    public async Task A_part_that_fails_keeps_its_value_and_says_why(string answer)
    {
        using var lease = Follow("one", Authorizer.ManageAll);
        var (node, _) = await AskedAsync();
        Answer(node, "a");
        Assert.Empty(lease.Read().Notes);

        Answer(node, answer);

        Assert.Equal("A", lease.Read().Value);
        Assert.StartsWith("the capitals", Assert.Single(lease.Read().Notes), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_answer_counts_for_the_share_of_its_token()
    {
        using var lease = Follow("few", Authorizer.DenyAll);
        var (node, _) = await AskedAsync();
        Assert.False(lease.IsBeyondShare(0));

        Answer(node, "a", bytes: 600 << 20);

        Assert.True(lease.IsBeyondShare(0));
        Assert.False(lease.Overrun.IsCancellationRequested);
    }

    [Fact]
    public async Task Room_of_a_proxy_follows_the_memory_that_other_tokens_leave()
    {
        using var proxy = _graph.Follow(new Room(), "web", Authorizer.DenyAll, static () => { });
        Assert.Equal(1.0, proxy.Read().Value);

        var other = Follow("other", Authorizer.DenyAll);
        Answer((await AskedAsync()).Node, "a", 512 << 20);
        Assert.Equal(0.5, proxy.Read().Value);

        other.Dispose();
        Assert.Equal(1.0, proxy.Read().Value);
    }

    /// <summary>Bug: one resolver with 300 targets ended the streams of all its 250 callers, because each has its own copy of the clusters.</summary>
    [Theory]
    [InlineData(3 << 20)]
    [InlineData(300 << 10)]
    public void Copies_of_a_large_upstream_take_no_caller_beyond_its_share(int bytes)
    {
        var callers = Enumerable
            .Range(0, 4000)
            .Select(it => _graph.Follow(new Upstream(bytes), $"t{it}", Authorizer.DenyAll, static () => { }))
            .ToList();

        var states = callers.ConvertAll(static it => it.Read());

        Assert.DoesNotContain(callers, static it => it.IsBeyondShare(0));
        Assert.NotNull(states[0].Value);
        Assert.EndsWith("short of memory", Assert.Single(states[^1].Notes), StringComparison.Ordinal);
        callers[..^1].ForEach(static it => it.Dispose());
        using var last = callers[^1];
        Assert.NotNull(last.Read().Value);
    }

    /// <summary>Bug: so did one router, for callers whose tokens do not read all services, and so share no answer.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Copies_of_a_large_answer_take_no_caller_beyond_its_share(bool isChain)
    {
        var instance = new Instance { Host = new string('h', 2000), Port = 1 };
        var found = new Instances("", "", [.. Enumerable.Repeat(instance, 1000)]);
        Fact query = isChain ? new ChainQuery("db") : new MeshInstancesQuery("db", "", "");
        var callers = new List<FactLease>();

        for (var i = 0; i < 600; i++)
        {
            callers.Add(_graph.Follow(query, $"t{i}", Authorizer.DenyAll, static () => { }));
            Answer((await AskedAsync()).Node, isChain ? DiscoveryChain.Empty : found, found.HeapBytes());
        }

        Assert.DoesNotContain(callers, static it => it.IsBeyondShare(0));
        Assert.Empty(callers[0].Read().Notes);
        Assert.True(callers[^1].Read() is { IsWaiting: false, Notes.Count: 1 });

        using var ofOther = _graph.Follow(new ChainQuery("other"), "web", Authorizer.DenyAll, static () => { });
        Answer((await AskedAsync()).Node, DiscoveryChain.Empty, 1 << 20);
        Assert.NotNull(ofOther.Read().Value);
        callers.ForEach(static it => it.Dispose());
    }

    /// <summary>Bug: a running proxy got no further instance or route, and none back that it had lost.</summary>
    [Fact]
    public async Task Answer_can_grow_by_an_eighth_when_the_copies_of_its_service_make_memory_scarce()
    {
        using var caller = _graph.Follow(
            new MeshInstancesQuery("db", "", ""),
            "web",
            Authorizer.DenyAll,
            static () => { }
        );
        var query = (await AskedAsync()).Node;
        KeptOf(5000);
        using var other = _graph.Follow(new ChainQuery("db"), "other", Authorizer.DenyAll, static () => { });
        Answer((await AskedAsync()).Node, DiscoveryChain.Empty, 800 << 20);

        Assert.Equal([5000, 100, 5500], [KeptOf(5000), KeptOf(100), KeptOf(5500)]);
        Assert.InRange(KeptOf(6000), 5500, 5700);

        int KeptOf(int count)
        {
            var found = new Instances(
                "",
                "",
                [.. Enumerable.Repeat(new Instance { Host = "10.0.0.1", Port = 1 }, count)]
            );
            Answer(query, found, found.HeapBytes());
            return Assert.IsType<Instances>(caller.Read().Value).All.Count;
        }
    }

    [Fact]
    public async Task Nothing_more_is_rendered_for_a_token_far_beyond_its_share()
    {
        using var lease = Follow("few", Authorizer.DenyAll);

        Answer((await AskedAsync()).Node, "a", bytes: 900 << 20);

        Assert.Null(lease.Read().Value);
        Assert.True(lease.IsBeyondShare(0));
    }

    [Fact]
    public async Task A_kept_proxy_is_dropped_when_its_answers_outgrow_the_share()
    {
        new KeptProxies(TimeProvider.System).Keep("p", Follow("few", Authorizer.DenyAll));
        var (node, ended) = await AskedAsync();

        Answer(node, "a", bytes: 900 << 20);
        Answer(node, "late", bytes: 900 << 20);

        Assert.True(ended.IsCancellationRequested);
        using var next = Follow("few", Authorizer.DenyAll);
        Assert.False(next.IsBeyondShare(400 << 20));
    }

    /// <summary>Bug: each lease kept another version of a shared part in memory, and only the latest was counted.</summary>
    [Theory]
    [InlineData("is not read", true)]
    [InlineData("fails", true)]
    [InlineData("waits", true)]
    [InlineData("follows", false)]
    public async Task A_token_that_holds_many_replaced_values_is_overrun(string behaviour, bool isOverrun)
    {
        using var other = Follow("other", Authorizer.DenyAll);
        await AskedAsync();
        using var first = Follow("few", Authorizer.DenyAll);
        var (node, _) = await AskedAsync();
        List<FactLease> leases = [];

        foreach (var word in "abcdefghijkl".Select(char.ToString))
        {
            Answer(node, word);
            leases.Add(_graph.Follow(new Holder(word, behaviour), "few", Authorizer.DenyAll, static () => { }));
            leases[(behaviour == "is not read" ? ^1 : 0)..].ForEach(static it => it.Read());
        }

        Assert.Equal((isOverrun, false), (first.Overrun.IsCancellationRequested, other.IsBeyondShare(0)));
    }

    /// <summary>As streams that are stalled or paced: each has read the same part, and does not read again.</summary>
    [Theory]
    [InlineData("aaaaaaaaaaaa", false)]
    [InlineData("abcdefghijkl", true)]
    public async Task Each_version_that_leases_have_read_counts_once(string versions, bool isOverrun)
    {
        using var current = _graph.Follow(new Large(), "few", Authorizer.DenyAll, static () => { });
        current.Read();
        var (node, _) = await AskedAsync();

        foreach (var word in versions.Select(char.ToString))
        {
            Answer(node, word);
            _graph.Follow(new Large(), "few", Authorizer.DenyAll, static () => { }).Read();
        }

        foreach (var word in "uvwxyz".Select(char.ToString))
        {
            Answer(node, word);
            current.Read();
        }

        Assert.Equal(isOverrun, current.Overrun.IsCancellationRequested);
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _running.WaitAsync(CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stopping.Dispose();
    }

    private FactLease Follow(string token, Authorizer rights)
    {
        var lease = _graph.Follow(new Capitals(), token, rights, () => _wakes++);
        Assert.True(lease.Read().IsWaiting);
        return lease;
    }

    private static Authorizer RightsOf(string kind) =>
        new(new RuleSet([], allowsByDefault: kind != "narrow"), "")
        {
            Token = new() { Local = kind == "local" },
            HoldsInAllDatacenters = kind is "global" or "narrow",
        };

    private void Answer(FactNode query, object value, long bytes = 0) =>
        _graph.Publish(query, query.State!, new FactState { Value = value, OwnBytes = bytes });

    private ValueTask<(FactNode Node, CancellationToken Ended)> AskedAsync() =>
        _asked.Reader.ReadAsync(TestContext.Current.CancellationToken);

    private Task FollowAsync(FactGraph graph, FactNode node, CancellationToken cancellationToken)
    {
        _asked.Writer.TryWrite((node, cancellationToken));
        return new TaskCompletionSource().Task.WaitAsync(cancellationToken);
    }

    private sealed record Word : Query<string>
    {
        public override string Subject => "the word";

        public override bool IsCommon => true;

        public override ValueTask<RpcResult<Answer>> AskAsync(Asking asking, CancellationToken cancellationToken) =>
            throw new NotSupportedException();
    }

    private sealed record Room : Part<object>
    {
        public override string Subject => "the room";

        public override Omission Omits => Omission.Excess;

        protected override object Render(Snapshot snapshot) => Math.Round(snapshot.Site.RoomScale, 2);
    }

    private sealed record Upstream(int Bytes) : Part<string>
    {
        public override string Subject => "the upstream";

        public override string Owner => "db";

        protected override string Render(Snapshot snapshot)
        {
            snapshot.Budget.Charge(Bytes);
            return "clusters";
        }
    }

    private sealed record Large : Part<string>
    {
        public override string Subject => "the large part";

        public override long BytesMax => ProxyBytesMax;

        protected override string? Render(Snapshot snapshot)
        {
            snapshot.Budget.Charge(50 << 20);
            return snapshot.Require(new Word());
        }
    }

    /// <summary>Shows its behaviour when the word is no longer its own.</summary>
    private sealed record Holder(string Own, string Behaviour) : Part<string>
    {
        public override string Subject => "the holder";

        public override long BytesMax => ProxyBytesMax;

        protected override string? Render(Snapshot snapshot) =>
            (snapshot.Require(new Large()), Behaviour) switch
            {
                (var word, "fails") when word != Own => throw new RenderException("refused"),
                (var word, "waits") when word != Own => snapshot.Require(new RootsQuery())?.Pem,
                var (word, _) => word,
            };
    }

    private sealed record Capitals : Part<string>
    {
        public override string Subject => "the capitals";

        public override bool IsCommon => true;

        protected override string? Render(Snapshot snapshot) =>
            snapshot.Require(new Word()) switch
            {
                "refused" => throw new RenderException("refused"),
                "bug" => throw new InvalidOperationException(),
                var word => word?.ToUpperInvariant(),
            };
    }
}
