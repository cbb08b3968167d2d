using System.Threading.Channels;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Model.Rpc;
using Praetor.Xds.Delta;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Graph;

public sealed class RenderGraphTests : IAsyncDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly Channel<(GraphNode Node, CancellationToken Ended)> _asked = Channel.CreateUnbounded<(
        GraphNode,
        CancellationToken
    )>();
    private readonly RenderGraph _graph;
    private readonly Task _running;
    private int _wakes;

    public RenderGraphTests()
    {
        _graph = new RenderGraph(
            new AgentSettings("dc1", AllowsByDefault: false, []),
            FollowAsync,
            NullLogger.Instance
        );
        _running = _graph.RunAsync(_stopping.Token);
    }

    [Fact]
    public async Task Tokens_with_full_read_access_share_one_query_and_its_result()
    {
        using var one = Follow("one", Authorizer.ManageAll);
        using var two = Follow("two", Authorizer.ManageAll);

        QueryResult((await AskedAsync()).Node, "a");

        Assert.Equal("A", one.Read().Value);
        Assert.Same(one.Read(), two.Read());
        Assert.Equal(2, _wakes);
    }

    /// <summary>Bug: each token asked for itself, and a change of any intention wakes all these queries.</summary>
    [Fact]
    public async Task Transparent_proxies_of_a_service_share_its_upstreams()
    {
        var upstreams = new AllowedUpstreamsQuery("web", AreDestinations: false);
        using var one = _graph.Follow(upstreams, "one", Authorizer.ManageAll, static () => { });
        using var two = _graph.Follow(upstreams, "two", Authorizer.ManageAll, static () => { });

        QueryResult((await AskedAsync()).Node, "db");

        Assert.Equal(("db", "db"), (one.Read().Value, two.Read().Value));
    }

    [Fact]
    public async Task A_token_with_fewer_permissions_never_sees_the_shared_response()
    {
        using var all = Follow("all", Authorizer.ManageAll);
        QueryResult((await AskedAsync()).Node, "secret");
        Assert.Equal("SECRET", all.Read().Value);

        using var few = Follow("few", Authorizer.DenyAll);

        Assert.Null(few.Read().Value);
        Assert.Equal("few", _graph.ChooseQueryScope((await AskedAsync()).Node, attempt: 0)?.Token);
    }

    /// <summary>
    /// Bug: each caller asked another datacenter itself, so one failover with hundreds of callers kept the servers of
    /// both busy.
    /// </summary>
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
        using var one = _graph.Follow(endpoints, "one", BuildPermissions(first), static () => { });
        one.Read();
        var query = (await AskedAsync()).Node;
        QueryResult(query, new Instances("", "", []));

        using var two = _graph.Follow(endpoints, "two", BuildPermissions(second), static () => { });

        Assert.NotNull(one.Read().Value);
        Assert.Same(isShared ? one.Read().Value : null, two.Read().Value);
        Assert.Equal(first == "local" ? "" : "one", _graph.ChooseQueryScope(query, attempt: 0)?.Token);
    }

    [Fact]
    public async Task Shared_cross_datacenter_query_never_falls_back_to_a_local_token()
    {
        var gateways = new MeshGatewaysQuery("dc2");
        var first = _graph.Follow(gateways, "first", BuildPermissions("global"), static () => { });
        var query = (await AskedAsync()).Node;
        using var local = _graph.Follow(gateways, "local", BuildPermissions("local"), static () => { });
        using var second = _graph.Follow(gateways, "second", BuildPermissions("global"), static () => { });

        first.Dispose();

        Assert.Equal("second", _graph.ChooseQueryScope(query, attempt: 0)?.Token);
    }

    /// <summary>
    /// Bug: all were asked with the oldest token, and waited for its turns behind thousands of queries of one proxy.
    /// </summary>
    [Fact]
    public async Task Shared_query_uses_the_token_that_requested_it()
    {
        using var older = _graph.Follow(new Capitals(), "older", Authorizer.ManageAll, static () => { });
        using var lease = Follow("own", Authorizer.ManageAll);

        Assert.Equal("own", _graph.ChooseQueryScope((await AskedAsync()).Node, attempt: 0)?.Token);
    }

    [Fact]
    public async Task A_query_continues_with_another_token_and_ends_with_its_last_reader()
    {
        var (one, two) = (Follow("one", Authorizer.ManageAll), Follow("two", Authorizer.ManageAll));
        var (node, ended) = await AskedAsync();

        one.Dispose();
        Assert.Equal("two", _graph.ChooseQueryScope(node, attempt: 0)?.Token);
        Assert.False(ended.IsCancellationRequested);

        two.Dispose();
        Assert.True(ended.IsCancellationRequested);
    }

    [Theory]
    [InlineData("refused", null)]
    [InlineData("large", "A")]
    [InlineData("bug", "A")]
    public async Task Graph_node_that_fails_reports_the_error_and_drops_its_value_if_the_input_is_invalid(
        string result,
        string? value
    )
    {
        using var lease = Follow("one", Authorizer.ManageAll);
        var (node, _) = await AskedAsync();
        QueryResult(node, "a");
        Assert.Empty(lease.Read().Notes);

        QueryResult(node, result);

        Assert.Equal(value, lease.Read().Value);
        Assert.StartsWith("the capitals", Assert.Single(lease.Read().Notes), StringComparison.Ordinal);
    }

    /// <summary>Bug: the agent kept the proxy of each short job for ten minutes after its deregistration.</summary>
    [Fact]
    public async Task Releasing_a_deregistered_proxy_keeps_the_other_disconnected_proxies()
    {
        var kept = new KeptProxies(TimeProvider.System);
        kept.Keep("deregistered", Follow("first", Authorizer.DenyAll));
        var (_, ofDeregistered) = await AskedAsync();
        kept.Keep("restarting", Follow("second", Authorizer.DenyAll));
        var (_, ofRestarting) = await AskedAsync();

        kept.Release(static id => id == "deregistered");

        Assert.Equal((true, false), (ofDeregistered.IsCancellationRequested, ofRestarting.IsCancellationRequested));
        kept.Clear();
    }

    [Fact]
    public async Task Clearing_disconnected_proxies_does_not_stop_the_queries_of_connected_proxies()
    {
        var kept = new KeptProxies(TimeProvider.System);
        kept.Keep("p", Follow("disconnected", Authorizer.DenyAll));
        var (_, ofKept) = await AskedAsync();
        using var connected = Follow("connected", Authorizer.DenyAll);
        var (_, ofConnected) = await AskedAsync();

        kept.Clear();

        Assert.True(ofKept.IsCancellationRequested);
        Assert.False(ofConnected.IsCancellationRequested);
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _running.WaitAsync(CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stopping.Dispose();
    }

    private NodeLease Follow(string token, Authorizer permissions)
    {
        var lease = _graph.Follow(new Capitals(), token, permissions, () => _wakes++);
        Assert.True(lease.Read().IsWaiting);
        return lease;
    }

    private static Authorizer BuildPermissions(string kind) =>
        new(new RuleSet([], allowsByDefault: kind != "narrow"), "")
        {
            Token = new() { Local = kind == "local" },
            HoldsInAllDatacenters = kind is "global" or "narrow",
        };

    private void QueryResult(GraphNode query, object value) =>
        _graph.Publish(query, query.State!, new NodeState { Value = value });

    private ValueTask<(GraphNode Node, CancellationToken Ended)> AskedAsync() =>
        _asked.Reader.ReadAsync(TestContext.Current.CancellationToken);

    private Task FollowAsync(RenderGraph graph, GraphNode node, CancellationToken cancellationToken)
    {
        _asked.Writer.TryWrite((node, cancellationToken));
        return new TaskCompletionSource().Task.WaitAsync(cancellationToken);
    }

    private sealed record Word : Query<string>
    {
        public override string Subject => "the word";

        public override bool IsCommon => true;

        public override ValueTask<RpcResult<QueryResult>> FetchAsync(
            QueryContext queryContext,
            CancellationToken cancellationToken
        ) => throw new NotSupportedException();
    }

    private sealed record Capitals : Derived<string>
    {
        public override string Subject => "the capitals";

        public override bool IsCommon => true;

        protected override string? Render(RenderContext context) =>
            context.Require(new Word()) switch
            {
                "refused" => throw new RenderException("refused"),
                "large" => throw new TooLargeException("large"),
                "bug" => throw new InvalidOperationException(),
                var word => word?.ToUpperInvariant(),
            };
    }
}
