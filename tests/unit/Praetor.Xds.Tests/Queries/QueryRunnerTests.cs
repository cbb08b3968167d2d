using System.Collections.Concurrent;
using System.Threading.Channels;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Loops;
using Praetor.Model.Rpc;
using Praetor.TestKit.Clocks;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Xunit;

namespace Praetor.Xds.Tests.Queries;

/// <summary>
/// How a common query is asked. Only one for instances moves the clock, so nothing that follows a pause happens.
/// </summary>
public sealed class QueryRunnerTests : IAsyncDisposable
{
    private const string Valid = "valid";

    private readonly CancellationTokenSource _stopping = new();
    private readonly Channel<bool> _wakes = Channel.CreateUnbounded<bool>();
    private readonly ConcurrentQueue<string> _rejected = [];
    private readonly TimerClock _clock = new();
    private readonly RenderGraph _graph;
    private readonly Task _running;

    public QueryRunnerTests()
    {
        var runner = new QueryRunner(FetchAsync, _clock, new Jitter(new Random(1)), NullLogger.Instance);
        var agentSettings = new AgentSettings("dc1", AllowsByDefault: false, []);
        _graph = new RenderGraph(agentSettings, runner.FollowAsync, NullLogger.Instance);
        _running = _graph.RunAsync(_stopping.Token);
    }

    /// <summary>
    /// Bug: each query began with the oldest tokens, those of proxies that had stopped, and paused after every three.
    /// </summary>
    [Fact]
    public async Task Deleted_tokens_delay_no_query_and_are_tried_once()
    {
        Hold(deletedTokens: 10);
        _graph.Follow(new Nothing(), Valid, Authorizer.ManageAll, static () => { });

        Assert.Equal("answer", (await FirstStateAsync(new RootsQuery(), "deleted-0")).Value);
        Assert.Equal("answer", (await FirstStateAsync(new ServiceNamesQuery(), "deleted-0")).Value);
        Assert.Equal(10, _rejected.Count);
    }

    [Fact]
    public async Task Each_snapshot_of_a_shared_subscription_is_confirmed_by_one_plain_read()
    {
        var (snapshots, requested) = (new Queue<long>([1, 1, 2, 2]), new List<ulong>());
        var queryScopes = new QueryTokens(
            _graph,
            SharedQuery(),
            (_, _, index, _) =>
            {
                requested.Add(index);
                return new(new QueryResult(7, "") { SnapshotAt = index > 0 ? snapshots.Dequeue() : 0 });
            }
        );

        while (snapshots.Count > 0)
        {
            await queryScopes.FetchAsync(index: 7, TestContext.Current.CancellationToken);
        }

        Assert.Equal([7, 0, 7, 7, 0, 7], requested);
    }

    /// <summary>
    /// Bug: it waited beyond the index of a response that the former token's subscription had filtered.
    /// </summary>
    [Fact]
    public async Task Shared_query_restarts_at_index_zero_when_it_switches_tokens()
    {
        var query = SharedQuery();
        query.Scope.QueryScopes?.Add(new Scope("other", Authorizer.ManageAll));
        var requested = new List<(string, ulong)>();
        var queryScopes = new QueryTokens(
            _graph,
            query,
            (_, queryScope, index, _) =>
            {
                requested.Add((queryScope.Token, index));
                return new(new QueryResult(7, ""));
            }
        );

        foreach (var isRejected in (bool[])[false, true, true, false])
        {
            query.Requester.IsDenied = isRejected;
            await queryScopes.FetchAsync(index: 7, TestContext.Current.CancellationToken);
        }

        Assert.Equal([(Valid, 7), ("other", 0), ("other", 7), (Valid, 0)], requested);
    }

    /// <summary>
    /// Bug: a new proxy had the last responses of a kept one, whose token was deleted, for up to 15 s.
    /// </summary>
    [Fact]
    public async Task Denied_query_is_retried_when_a_new_token_may_run_it()
    {
        var queryScopes = new QueryTokens(_graph, SharedQuery(), static (_, _, _, _) => new(RpcError.PermissionDenied));
        await queryScopes.FetchAsync(index: 0, TestContext.Current.CancellationToken);

        _graph.Follow(new Nothing(), "narrow", Authorizer.DenyAll, static () => { });
        Assert.False(queryScopes.NextQueryScope?.IsCompleted);
        _graph.Follow(new Nothing(), "wide", Authorizer.ManageAll, static () => { });
        Assert.True(queryScopes.NextQueryScope?.IsCompleted);
    }

    [Fact]
    public async Task Query_pauses_and_names_the_cause_when_all_tokens_are_rejected()
    {
        Hold(deletedTokens: 10);

        var state = await FirstStateAsync(new RootsQuery(), "deleted-0");

        Assert.EndsWith("no proxy's token may read it", Assert.Single(state.Notes), StringComparison.Ordinal);
        Assert.InRange(_rejected.Count, 1, 13);
    }

    /// <summary>
    /// Bug: an upstream with hundreds of costly filters kept a new caller, or its terminating gateway, from all its
    /// configuration.
    /// </summary>
    [Theory]
    [InlineData("", false, true)]
    [InlineData("costly", false, false)]
    [InlineData("costly", true, false)]
    public async Task Proxies_do_not_wait_long_for_a_subset(string filter, bool isBehindGateway, bool isWaiting) =>
        Assert.Equal(
            isWaiting,
            (
                await FirstStateAsync(
                    new MeshInstancesQuery("db", "", filter) { IsBehindGateway = isBehindGateway },
                    Valid
                )
            ).IsWaiting
        );

    /// <summary>
    /// Bug: a service whose list the servers had no memory for kept all gateways from their listeners.
    /// </summary>
    [Fact]
    public async Task Proxies_do_not_wait_for_an_instance_list_that_is_too_large() =>
        Assert.True(
            await FirstStateAsync(new MeshInstancesQuery("long", "", ""), Valid)
                is { IsWaiting: false, IsPartial: true }
        );

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _running.WaitAsync(CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stopping.Dispose();
    }

    private static GraphNode SharedQuery()
    {
        var requester = new SharedScopes().NewScope(Valid, Authorizer.ManageAll);
        requester.Leases++;
        return new GraphNode(new RootsQuery(), requester.Common!, requester);
    }

    private void Hold(int deletedTokens)
    {
        for (var at = 0; at < deletedTokens; at++)
        {
            _graph.Follow(new Nothing(), $"deleted-{at}", Authorizer.ManageAll, static () => { });
        }
    }

    private async Task<NodeState> FirstStateAsync(NodeKey query, string token)
    {
        using var lease = _graph.Follow(query, token, Authorizer.ManageAll, () => _wakes.Writer.TryWrite(true));
        await _wakes.Reader.ReadAsync(TestContext.Current.CancellationToken);
        return lease.Read();
    }

    private async ValueTask<RpcResult<QueryResult>> FetchAsync(
        GraphNode node,
        Scope queryScope,
        ulong index,
        CancellationToken cancellationToken
    )
    {
        var (query, token) = (node.Key, queryScope.Token);
        if (query is MeshInstancesQuery { Service: "long" })
        {
            return RpcError.FromReply(WellKnownErrors.ReplyTooLong);
        }

        if (query is MeshInstancesQuery)
        {
            _clock.Advance(TimeSpan.FromSeconds(3));
            _wakes.Writer.TryWrite(true);
            await new TaskCompletionSource().Task.WaitAsync(cancellationToken);
        }

        if (token != Valid)
        {
            _rejected.Enqueue(token);
            return RpcError.PermissionDenied;
        }

        await (index == 0 ? Task.CompletedTask : new TaskCompletionSource().Task).WaitAsync(cancellationToken);
        return new QueryResult(1, "answer");
    }

    private sealed record Nothing : Derived<string>
    {
        public override string Subject => "nothing";

        protected override string? Render(RenderContext context) => null;
    }
}
