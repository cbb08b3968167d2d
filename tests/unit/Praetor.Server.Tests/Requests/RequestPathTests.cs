using Praetor.Foundation.Storage;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Tests.Running;
using Praetor.TestKit.Servers;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Server.Tests.Requests;

public sealed class RequestPathTests
{
    [Fact]
    public async Task Request_for_another_datacenter_is_rejected_before_its_method_runs()
    {
        await using var server = await RunningServer.StartAsync();
        var entry = new DirEntry { Key = "a" };
        var result = await server.TryAsync(
            KvMethods.Apply,
            new KvsRequest
            {
                Datacenter = "dc2",
                Op = KvOp.Set,
                Entry = entry,
            }
        );

        Assert.Equal(WellKnownErrors.NoDatacenterPath, result.Error?.Text);
        var read = await server.CallAsync(KvMethods.Get, new KeyRequest { Key = entry.Key });
        Assert.Null(read.Entries);
    }

    [Fact]
    public async Task Request_that_arrives_before_the_first_election_waits_for_the_leader()
    {
        // The server has just started and does not lead yet: the write is held, not rejected.
        await using var server = await RunningServer.StartAsync();
        var request = new KvsRequest
        {
            Op = KvOp.Set,
            Entry = new DirEntry { Key = "a" },
        };

        Assert.True(await server.CallAsync(KvMethods.Apply, request));
    }

    /// <summary>
    /// Without jitter in their pauses, requests that began to wait together would all reach a new leader at one moment.
    /// </summary>
    [Fact]
    public void Requests_that_wait_for_a_leader_are_retried_at_different_times()
    {
        var world = new SimWorld(seed: 1);
        TimeSpan[] responded = [];
        world.Run(
            async () =>
            {
                await using var server = await RunningServer.StartAsync(world, new MemoryDisk());
                responded = await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => RespondedAtAsync(server)));
            },
            limit: TimeSpan.FromMinutes(1)
        );

        Assert.InRange(responded.Max() - responded.Min(), TimeSpan.FromMilliseconds(2), TimeSpan.FromSeconds(1));

        async Task<TimeSpan> RespondedAtAsync(RunningServer server)
        {
            await server.CallAsync(KvMethods.Get, new KeyRequest { Key = "a" });
            return world.Now;
        }
    }

    [Fact]
    public async Task Blocking_query_that_a_follower_forwarded_ends_with_the_current_result_when_the_follower_stops()
    {
        await using var cluster = new ServerCluster();
        var leader = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        var follower = await cluster.StartAsync(new ClusterServerOptions("b", 8402));
        await cluster.UntilAsync("the second follows", () => follower.Raft.Leader?.Id == leader.Options.Id);
        var write = new KvsRequest
        {
            Op = KvOp.Set,
            Entry = new DirEntry { Key = "a", Value = [1] },
        };
        Assert.True((await leader.Link.CallAsync(KvMethods.Apply, write, default)).TryGet(out _, out _));

        var query = new KeyRequest { Key = "a", MinQueryIndex = 1_000_000 };
        var waiting = follower.Link.CallAsync(KvMethods.Get, query, default).AsTask();
        follower.EndWaits();

        Assert.True(
            (await waiting.WaitAsync(TimeSpan.FromMinutes(1))).TryGet(out var reply, out var error),
            error?.Text
        );
        Assert.Equal([1], Assert.Single(reply.Entries!).Value);
    }

    [Fact]
    public async Task Error_code_decides_whether_a_follower_forwards_a_read_and_a_write_again()
    {
        await using var cluster = new ServerCluster();
        var leader = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        // A read replica cannot take over the leadership during the test.
        var follower = await cluster.StartAsync(new ClusterServerOptions("b", 8402) { IsReadReplica = true });
        await cluster.UntilAsync("the second follows", () => follower.Raft.Leader?.Id == leader.Options.Id);
        var set = new KvsRequest
        {
            Op = KvOp.Set,
            Entry = new DirEntry { Key = "a" },
        };

        foreach (var (code, (_, expected)) in ResendTable.Rows)
        {
            // The text alone would allow every call to be sent again.
            var error = new RpcError(code, WellKnownErrors.NoLeader);
            cluster.FailOnce(KvMethods.Get, error);
            var read = await follower.Link.CallAsync(KvMethods.Get, new KeyRequest { Key = "a" }, default);
            cluster.FailOnce(KvMethods.Apply, error);
            var write = await follower.Link.CallAsync(KvMethods.Apply, set, default);

            Assert.Equal(expected != Resent.Nothing ? null : code, read.Error?.Code);
            Assert.Equal(expected == Resent.ReadsAndWrites ? null : code, write.Error?.Code);
        }
    }

    [Fact]
    public async Task Forwarded_write_whose_connection_broke_is_not_done_twice()
    {
        await using var cluster = new ServerCluster();
        cluster.FailOnce(KvMethods.Apply, new RpcError(RpcErrorCode.Interrupted, "EOF"));
        var leader = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        var follower = await cluster.StartAsync(new ClusterServerOptions("b", 8402));
        await cluster.UntilAsync("the second follows", () => follower.Raft.Leader?.Id == leader.Options.Id);

        var write = new KvsRequest
        {
            Op = KvOp.Set,
            Entry = new DirEntry { Key = "a", Value = [1] },
        };
        var result = await follower.Link.CallAsync(KvMethods.Apply, write, default);

        Assert.Equal("rpc error making call: EOF", result.Error?.Text);
        var read = await leader.Link.CallAsync(KvMethods.Get, new KeyRequest { Key = "a" }, default);
        var entry = Assert.Single(read.Value.Entries!); // It was written.
        Assert.Equal(entry.CreateIndex, entry.ModifyIndex);
    }

    /// <summary>
    /// Bug: its process kept the connections open, and requests that it had taken waited until it continued.
    /// </summary>
    [Fact]
    public async Task Read_that_a_hanging_leader_has_taken_is_served_by_its_successor()
    {
        await using var cluster = new ServerCluster();
        var first = await cluster.StartAsync(new ClusterServerOptions("a", 8401) { IsBootstrap = true });
        var second = await cluster.StartAsync(new ClusterServerOptions("b", 8402));
        var third = await cluster.StartAsync(new ClusterServerOptions("c", 8403));
        await cluster.UntilAsync("all vote", () => third.Raft is { Leader: not null, Configuration.VoterCount: 3 });

        var (hung, requested) = first.Raft.IsLeader ? (first, second) : (cluster.Leader!, first); // There is one: see above.
        cluster.HungAddress = hung.Options.Address;
        var waiting = requested.Link.CallAsync(CatalogMethods.ListNodes, new DCSpecificRequest(), default).AsTask();
        await cluster.KillAsync(hung);

        Assert.True((await waiting.WaitAsync(TimeSpan.FromMinutes(1))).TryGet(out _, out var error), error?.Text);
    }

    [Fact]
    public async Task Command_of_more_than_512_KiB_is_divided_over_several_log_entries()
    {
        await using var server = await RunningServer.StartAsync();
        var small = new KvsRequest
        {
            Op = KvOp.Set,
            Entry = new DirEntry { Key = "a" },
        };
        Assert.True(await server.CallAsync(KvMethods.Apply, small));
        var before = (await server.CallAsync(StatusMethods.RaftStats, new EmptyRequest())).LastIndex;

        var large = new KvsRequest
        {
            Op = KvOp.Set,
            Entry = new DirEntry { Key = "a", Value = new byte[1_300_000] },
        };
        Assert.True(await server.CallAsync(KvMethods.Apply, large));

        var read = await server.CallAsync(KvMethods.Get, new KeyRequest { Key = "a" });
        Assert.Equal(1_300_000, Assert.Single(read.Entries!).Value!.Length);
        var after = (await server.CallAsync(StatusMethods.RaftStats, new EmptyRequest())).LastIndex;
        Assert.True(after >= before + 3, $"{before} {after}");
    }

    [Fact]
    public async Task Unknown_method_is_named_in_the_error()
    {
        await using var server = await RunningServer.StartAsync();
        var result = await server.TryAsync(TestKit.Servers.UnservedMethod.Instance, new EmptyRequest());

        Assert.Equal("rpc: can't find method Catalog.None", result.Error?.Text);
    }
}
