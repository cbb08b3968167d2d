using Praetor.Acl.Tokens;
using Praetor.Foundation.Text;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

public sealed class LeaderChangeTests
{
    /// <summary>
    /// Bug: the query failed at once when it lost another leader 7 to 14 seconds after the last, as in a rolling
    /// restart.
    /// </summary>
    [Fact]
    public void Blocking_query_is_held_through_each_change_of_the_leader() =>
        AclDatacenter.Run(
            async servers =>
            {
                var requested = servers.World.Slots.First(slot => slot != servers.Leader);
                var query = new KeyRequest
                {
                    Key = "a",
                    MinQueryIndex = 1_000_000,
                    MaxQueryTime = GoDuration.FromSeconds(60),
                };
                var waiting = Assert
                    .IsType<PraetorServer>(requested.Running?.Server)
                    .Link.CallAsync(KvMethods.Get, query, default);

                for (var change = 0; change < 4; change++)
                {
                    await servers.World.Pools.PassAsync(TimeSpan.FromSeconds(10));
                    var next = servers.World.Slots.Single(slot => slot != requested && slot != servers.Leader);
                    await servers.CallAsync(OperatorMethods.TransferLeader, new() { ID = next.Id.Value });
                }

                Assert.Null((await waiting).Error);
            },
            new AclSettings()
        );

    /// <summary>
    /// Bug: the follower waited for a successor of its leader, which cannot be elected without a quorum.
    /// </summary>
    [Fact]
    public void Forwarded_request_ends_when_gossip_reports_the_leader_as_failed_and_no_other_is_known() =>
        AclDatacenter.Run(
            async servers =>
            {
                await servers.CallAsync(KvMethods.Get, new() { Key = "a" });
                var requested = servers.World.Running.Single(it => it.Server == servers.Follower).Address.Address;
                var query = new KeyRequest
                {
                    Key = "a",
                    MinQueryIndex = 1_000_000,
                    MaxQueryTime = GoDuration.FromSeconds(600),
                };
                var waiting = servers.TryAsync(KvMethods.Get, query);
                await servers.World.Pools.PassAsync(TimeSpan.FromSeconds(1));

                servers.World.Pools.Network.GetSide = address => address.Equals(requested) ? 1 : 0;

                await servers.World.UntilAsync("the query ends", () => Task.FromResult(waiting.IsCompleted));
                Assert.Equal(WellKnownErrors.NoLeader, (await waiting).Error?.Text);
            },
            new AclSettings()
        );

    /// <summary>
    /// Bug: the follower waited for a successor that it could not learn of, while gossip found the leader alive.
    /// </summary>
    [Fact]
    public void Forwarded_write_fails_when_the_leader_hangs_on_RPC_but_is_alive_in_gossip() =>
        AclDatacenter.Run(
            async servers =>
            {
                await servers.CallAsync(KvMethods.Get, new() { Key = "a" });
                var leader = servers.Leader;
                var requested = servers.Follower;
                (servers.World.Hanging, servers.World.RaftBytesPerSecond) = (leader, 1);

                var write = requested.Link.CallAsync(KvMethods.Apply, new() { Entry = new() { Key = "a" } }, default);

                await servers.World.UntilAsync("the write ends", () => Task.FromResult(write.IsCompleted));
                Assert.Contains(
                    $"lost contact with server {leader.Name} ",
                    (await write).Error?.Text,
                    StringComparison.Ordinal
                );
            },
            new AclSettings()
        );
}
