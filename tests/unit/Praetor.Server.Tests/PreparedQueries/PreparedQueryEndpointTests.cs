using System.Net;
using Praetor.Gossip.Pool;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.Server.Tests.Running;
using Praetor.ServerCalls;
using Praetor.TestKit.Gossip;
using Xunit;

namespace Praetor.Server.Tests.PreparedQueries;

/// <summary><c>PreparedQuery.*</c> on a whole server.</summary>
public sealed class PreparedQueryEndpointTests
{
    [Fact]
    public async Task A_query_is_created_changed_and_deleted_by_its_ID()
    {
        await using var server = await RunningServer.StartAsync();
        var id = await ApplyAsync(server, PreparedQueryOp.Create, Query("a"));
        await ApplyAsync(server, PreparedQueryOp.Update, Query("b") with { ID = id });
        Assert.Equal("b", Assert.Single((await GetAsync(server, id)).Value.Queries!).Name);

        await ApplyAsync(server, PreparedQueryOp.Delete, PreparedQuery.Empty with { ID = id });
        Assert.Equal(RpcError.QueryNotFound, (await GetAsync(server, id)).Error);
        Assert.Equal(
            $"Cannot modify non-existent prepared query: '{id}'",
            (await TryApplyAsync(server, PreparedQueryOp.Delete, PreparedQuery.Empty with { ID = id })).Error?.Text
        );
    }

    [Fact]
    public async Task A_reader_that_waits_for_a_query_is_told_when_it_is_deleted()
    {
        await using var server = await RunningServer.StartAsync();
        var id = await ApplyAsync(server, PreparedQueryOp.Create, Query("a"));
        var index = (await GetAsync(server, id)).Value.Index;
        var waiting = GetAsync(server, id, index);
        Assert.False(waiting.IsCompleted);

        await ApplyAsync(server, PreparedQueryOp.Delete, PreparedQuery.Empty with { ID = id });

        Assert.Equal(RpcError.QueryNotFound, (await waiting).Error);
    }

    /// <summary>
    /// Goal: other datacenters are asked in order until one has instances, and the response says how many were. Method:
    /// dc2 fails or has nothing, dc3 responds.
    /// </summary>
    [Theory]
    [InlineData("web", false, "dc1", 0, "")]
    [InlineData("gone", false, "dc3", 2, "dc2 dc3")]
    [InlineData("gone", true, "dc3", 2, "dc2 dc3")]
    public async Task Query_without_local_instances_fails_over_to_other_datacenters_in_order(
        string service,
        bool hasTargets,
        string from,
        int count,
        string requested
    )
    {
        var network = new SilentTransport(new IPEndPoint(IPAddress.Loopback, 8302));
        var wan = CreatePool("alpha.dc1", network);
        var elsewhere = new OtherDatacenters();
        await using var server = await RunningServer.StartAsync(CreatePool("alpha", null), wan, remote: elsewhere);
        network.Deliver(MemberPackets.Alive("beta.dc2", "127.0.0.2", RunningServer.Tags("dc2"), 1));
        network.Deliver(MemberPackets.Alive("gamma.dc3", "127.0.0.3", RunningServer.Tags("dc3"), 1));
        while (wan.View.Members.Length < 3)
        {
            await Task.Delay(10, TestContext.Current.CancellationToken);
        }

        await server.RegisterAsync("n", "web");
        string[] names = ["dcx", "dc1", "dc2", "dc2", "dc3"];
        var failover = hasTargets
            ? new QueryFailoverOptions
            {
                Targets = [.. names.Select(static name => new QueryFailoverTarget { Datacenter = name })],
            }
            : new QueryFailoverOptions { Datacenters = names };
        await ApplyAsync(
            server,
            PreparedQueryOp.Create,
            Query("q") with
            {
                Service = new ServiceQuery { Service = service, Failover = failover },
            }
        );

        var reply = await server.CallAsync(
            PreparedQueryMethods.Execute,
            new PreparedQueryExecuteRequest { QueryIDOrName = "q", Limit = 5 }
        );

        Assert.Equal((from, count), (reply.Datacenter, reply.Failovers));
        Assert.Equal(requested, string.Join(' ', elsewhere.Asked.Select(static request => request.Datacenter)));
        Assert.All(elsewhere.Asked, static request => Assert.Equal(5, request.Limit));
    }

    /// <summary>Bug: the other datacenter searched its imports from a peer of the same name.</summary>
    [Fact]
    public async Task Query_for_a_peer_fails_over_to_the_own_instances_of_a_datacenter()
    {
        var network = new SilentTransport(new IPEndPoint(IPAddress.Loopback, 8302));
        var wan = CreatePool("alpha.dc1", network);
        var elsewhere = new OtherDatacenters();
        await using var server = await RunningServer.StartAsync(CreatePool("alpha", null), wan, remote: elsewhere);
        network.Deliver(MemberPackets.Alive("gamma.dc3", "127.0.0.3", RunningServer.Tags("dc3"), 1));
        while (wan.View.Members.Length < 2)
        {
            await Task.Delay(10, TestContext.Current.CancellationToken);
        }

        var service = new ServiceQuery
        {
            Service = "db",
            Peer = "east",
            Failover = new QueryFailoverOptions { Datacenters = ["dc3"] },
        };
        await ApplyAsync(server, PreparedQueryOp.Create, Query("q") with { Service = service });

        await server.CallAsync(PreparedQueryMethods.Execute, new PreparedQueryExecuteRequest { QueryIDOrName = "q" });

        Assert.Equal("", Assert.Single(elsewhere.Asked).Query.Service.Peer);
    }

    [Fact]
    public async Task The_leader_does_not_propose_a_template_that_is_too_large()
    {
        await using var server = await RunningServer.StartAsync();
        var query = Query(new string('a', 600_000)) with
        {
            Template = new() { Type = QueryTemplateOptions.NamePrefixMatch },
            Service = new() { Service = "${name.prefix}${name.prefix}" },
        };

        Assert.Equal(
            "Invalid prepared query: The template or the name is too long for so many expressions",
            (await TryApplyAsync(server, PreparedQueryOp.Create, query)).Error?.Text
        );
    }

    private static GossipPool CreatePool(string name, SilentTransport? network) =>
        LonePool.Create(name, RunningServer.Tags("dc1"), TimeProvider.System, null, network);

    private static PreparedQuery Query(string name) =>
        new()
        {
            Name = name,
            Service = new ServiceQuery { Service = "web" },
        };

    private static Task<RpcResult<IndexedPreparedQueries>> GetAsync(RunningServer server, string id, ulong index = 0) =>
        server
            .TryAsync(
                PreparedQueryMethods.Get,
                new PreparedQuerySpecificRequest { QueryID = id, MinQueryIndex = index }
            )
            .AsTask();

    private static async Task<string> ApplyAsync(RunningServer server, string op, PreparedQuery query) =>
        (await TryApplyAsync(server, op, query)).Value;

    private static ValueTask<RpcResult<string>> TryApplyAsync(RunningServer server, string op, PreparedQuery query) =>
        server.TryAsync(PreparedQueryMethods.Apply, new PreparedQueryRequest { Op = op, Query = query });

    /// <summary>No server of dc2 can be reached; dc3 has an instance of everything.</summary>
    private sealed class OtherDatacenters : IRemoteServers
    {
        public List<PreparedQueryExecuteRemoteRequest> Asked { get; } = [];

        public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
            ServerAddress server,
            RpcMethod<TRequest, TReply> method,
            TRequest request,
            CancellationToken cancellationToken
        )
        {
            var remote = Assert.IsType<PreparedQueryExecuteRemoteRequest>(request);
            Asked.Add(remote);
            object reply = new PreparedQueryExecuteResponse
            {
                Datacenter = remote.Datacenter,
                Nodes = [CheckServiceNode.Empty],
            };
            return ValueTask.FromResult<RpcResult<TReply>>(
                remote.Datacenter == "dc3" ? (TReply)reply : new RpcError(RpcErrorCode.ServerUnreachable, "refused")
            );
        }
    }
}
