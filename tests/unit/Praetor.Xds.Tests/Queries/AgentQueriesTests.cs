using Praetor.Acl.Authorizer;
using Praetor.Model.Rpc;
using Praetor.TestKit.Clocks;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Xunit;

namespace Praetor.Xds.Tests.Queries;

public sealed class AgentQueriesTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Query_gets_the_authorizer_of_its_token_only_if_the_result_is_not_shared(bool isShared)
    {
        var result = await FetchAsync(new EchoQuery(""), isShared, hasAcls: false);

        Assert.True(result.TryGet(out var queryResult, out _));
        Assert.Same(isShared ? null : Authorizer.DenyAll, Assert.IsType<QueryContext>(queryResult.Value).SoleReader);
    }

    /// <summary>
    /// Bug: any change of a token stopped the queries of its kept proxy, and the next proxy began with outdated
    /// endpoints.
    /// </summary>
    [Theory]
    [InlineData(true, "", true)]
    [InlineData(true, "dc2", false)]
    [InlineData(false, "", false)]
    public async Task Token_may_run_shared_queries_only_while_it_has_full_read_access(
        bool readsAllHere,
        string datacenter,
        bool asks
    ) =>
        Assert.Equal(
            asks ? null : RpcError.PermissionDenied,
            (await FetchAsync(new EchoQuery(datacenter), isShared: true, hasAcls: !readsAllHere)).Error
        );

    /// <summary>
    /// The token has other permissions than its scope: those of the recovery token, or without access control all in
    /// this datacenter.
    /// </summary>
    private static async Task<RpcResult<QueryResult>> FetchAsync(NodeKey query, bool isShared, bool hasAcls)
    {
        var clock = new TimerClock();
        await using var lone = new LoneAgent(clock, servers: null, hasAcls);
        var queryScope = new Scope(LoneAgent.RecoverySecret, Authorizer.DenyAll);
        var node = new GraphNode(query, isShared ? new Scope("", Authorizer.DenyAll) : queryScope, queryScope);
        return await new AgentQueries(lone.Agent, clock).FetchAsync(
            node,
            queryScope,
            index: 0,
            TestContext.Current.CancellationToken
        );
    }

    private sealed record EchoQuery(string Datacenter) : InstancesQuery(Datacenter)
    {
        public override string Subject => "what it is asked with";

        public override ValueTask<RpcResult<QueryResult>> FetchAsync(
            QueryContext context,
            CancellationToken cancellationToken
        ) => new(new QueryResult(1, context));
    }
}
