using Microsoft.Extensions.Logging;
using Praetor.Agent.Servers;
using Praetor.Model.Kv;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Pools;
using Xunit;

namespace Praetor.Agent.Tests.Servers;

/// <summary>
/// What the users of a client agent see while its three servers, which are all alive in gossip, lose their leader or
/// restart.
/// </summary>
public sealed class ServerFailoverTests
{
    private static readonly TimeSpan Hold = TimeSpan.FromSeconds(7);
    private static readonly KvsRequest Write = new() { Entry = new DirEntry { Key = "a" } };

    /// <summary>
    /// Bug: the agent stayed with a server that was partitioned from the others, and all its writes failed.
    /// </summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Request_continues_to_a_server_that_has_a_leader(int leaderless) =>
        Run(
            async (link, servers, log) =>
            {
                servers.Leaderless.UnionWith(link.Servers.Take(leaderless));

                Assert.Null((await link.CallAsync(KvMethods.Apply, Write, default)).Error);
                Assert.Null((await link.CallAsync(KvMethods.Apply, Write, default)).Error);

                Assert.Equal(1, servers.Held);
                Assert.Single(
                    log.Lines,
                    static it => it.Text.Contains("error=No cluster leader", StringComparison.Ordinal)
                );
            }
        );

    [Fact]
    public void Without_a_leader_a_request_waits_at_only_one_server_and_logs_nothing() =>
        Run(
            async (link, servers, log) =>
            {
                var first = link.Servers[0];
                servers.Leaderless.UnionWith(link.Servers);

                var result = await link.CallAsync(KvMethods.Apply, Write, default);

                Assert.Equal("rpc error making call: No cluster leader", result.Error?.Text);
                Assert.Equal(1, servers.Held);
                Assert.Empty(log.Lines);
                // The next one may still respond to stale reads.
                Assert.NotEqual(first, link.Servers[0]);
            }
        );

    /// <summary>Bug: the query failed at once when its second server stopped 7 to 14 seconds after the first.</summary>
    [Fact]
    public void Blocking_query_survives_a_rolling_restart() =>
        Run(
            async (link, servers, _) =>
            {
                servers.Breaks = 3;

                var result = await link.CallAsync(KvMethods.Get, new KeyRequest { MinQueryIndex = 1 }, default);

                Assert.Null(result.Error);
            }
        );

    /// <summary>
    /// Bug: a call that its caller gave up never counted, so the agent kept the server until it next chose one at
    /// random.
    /// </summary>
    [Theory]
    [InlineData(false, 3000)]
    [InlineData(false, 300)]
    [InlineData(true, 3000)]
    public void Callers_that_give_up_early_are_soon_served_by_another_server(bool hangs, int timeoutMilliseconds) =>
        Run(
            async (link, servers, _) =>
            {
                var first = link.Servers[0];
                (hangs ? servers.Hanging : servers.Leaderless).Add(first);
                var began = servers.Time.GetTimestamp();
                while (!await WritesAsync(link, TimeSpan.FromMilliseconds(timeoutMilliseconds), servers.Time))
                {
                    Assert.True(servers.Time.GetElapsedTime(began) < Hold);
                }

                // Waiting work moves only after a second failed probe.
                await Task.Delay(Hold, servers.Time);
                Assert.DoesNotContain(first, link.UsableServers);
            }
        );

    [Fact]
    public void Server_that_is_slow_and_has_a_leader_is_kept() =>
        Run(
            async (link, servers, _) =>
            {
                var order = link.Servers;
                servers.Breaks = 1;

                Assert.False(await WritesAsync(link, TimeSpan.FromSeconds(5), servers.Time));
                Assert.Equal(order, link.UsableServers);
            }
        );

    /// <summary>
    /// Bug: the error said "leadership lost", and operators searched for an election that never took place.
    /// </summary>
    [Fact]
    public void Write_whose_server_fails_in_gossip_names_that_server() =>
        Run(
            async (link, servers, log) =>
            {
                servers.Hanging.UnionWith(link.Servers);
                while (link.Servers[0].Name == servers.Members[0].Name)
                {
                    await Task.Delay(TimeSpan.FromMinutes(1), servers.Time);
                }

                var name = link.Servers[0].Name;
                var write = link.CallAsync(KvMethods.Apply, Write, default);
                await servers.Members.Single(it => it.Name == name).StopAsync();
                await Task.Delay(TimeSpan.FromSeconds(30), servers.Time);
                link.MembersChanged();

                Assert.Contains(
                    $"lost contact with server {name} ",
                    (await write).Error?.Text,
                    StringComparison.Ordinal
                );
                Assert.DoesNotContain("leadership", Assert.Single(log.Lines).Text, StringComparison.Ordinal);
            }
        );

    /// <summary>Bug: the agent stayed with the only server that had no path to the other datacenter.</summary>
    [Fact]
    public void Agent_leaves_a_server_that_cannot_reach_another_datacenter() =>
        Run(
            async (link, servers, _) =>
            {
                servers.WithoutWan = link.Servers[0];
                var read = new KeyRequest { Datacenter = "dc2" };

                Assert.NotNull((await link.CallAsync(KvMethods.Get, read, default)).Error);
                Assert.Null((await link.CallAsync(KvMethods.Get, read, default)).Error);
            }
        );

    private static async Task<bool> WritesAsync(RemoteServerLink link, TimeSpan timeout, TimeProvider time) =>
        (
            await CallDeadline.RunAsync(ended => link.CallAsync(KvMethods.Apply, Write, ended), timeout, time, default)
        ).Error
            is null;

    private static void Run(Func<RemoteServerLink, ScriptedServers, LogRecorder, Task> test) =>
        new PoolWorld(seed: 7).Run(async pools =>
        {
            var members = await pools.StartPoolAsync(
                3,
                options => options with { Member = options.Member with { Tags = RemoteServerLinkTests.Tags() } }
            );
            using var log = new LogRecorder();
            var servers = new ScriptedServers(pools.World, members);
            using var link = new RemoteServerLink(
                members[0].Pool,
                servers,
                Hold,
                new Random(1),
                pools.World,
                meters: null,
                log.CreateLogger<RemoteServerLink>()
            );
            link.MembersChanged();
            members[0].Run("link", link.RunAsync);
            members[0].Run("probes", link.RunProbesAsync);
            await test(link, servers, log);
        });

    private sealed class ScriptedServers(TimeProvider time, PoolMember[] members) : IRemoteServers
    {
        public TimeProvider Time => time;

        public PoolMember[] Members => members;

        /// <summary>They never respond, and keep their connections open.</summary>
        public HashSet<ServerAddress> Hanging { get; } = [];

        public HashSet<ServerAddress> Leaderless { get; } = [];

        public ServerAddress? WithoutWan { get; set; }

        /// <summary>For how many more requests the connection breaks, each after ten seconds.</summary>
        public int Breaks { get; set; }

        /// <summary>How many requests a server without a leader has held and rejected.</summary>
        public int Held { get; private set; }

        public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
            ServerAddress server,
            RpcMethod<TRequest, TReply> method,
            TRequest request,
            CancellationToken cancellationToken
        )
        {
            if (Hanging.Contains(server))
            {
                await Task.Delay(Timeout.InfiniteTimeSpan, time, cancellationToken);
            }

            if (method.Name == StatusMethods.Leader.Name)
            {
                return RpcResult.Success((TReply)(object)(Leaderless.Contains(server) ? "" : "10.0.0.9:8300"));
            }

            if (Leaderless.Contains(server))
            {
                Held++;
                await Task.Delay(Hold, time, cancellationToken);
                return RpcError.NoLeader;
            }

            if (server == WithoutWan)
            {
                return new RpcError(RpcErrorCode.Unavailable, WellKnownErrors.DatacenterUnreachable);
            }

            if (Breaks-- > 0)
            {
                await Task.Delay(TimeSpan.FromSeconds(10), time, cancellationToken);
                return new RpcError(RpcErrorCode.Interrupted, "EOF");
            }

            return RpcResult.Success((TReply)(request is KeyRequest ? new IndexedDirEntries() : (object)true));
        }
    }
}
