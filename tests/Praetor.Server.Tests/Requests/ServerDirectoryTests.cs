using Praetor.Consensus;
using Praetor.Consensus.Transport;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model;
using Praetor.Server.Requests;
using Praetor.TestKit.Pools;
using Xunit;

namespace Praetor.Server.Tests.Requests;

/// <summary>The servers that gossip knows.</summary>
public sealed class ServerDirectoryTests
{
    private const string Id = "0d9a5a5c-0000-0000-0000-000000000001";
    private const string ConsulBuild = "1.16.4:0123abcd";

    /// <summary>Bug: after a restart under another name, Raft called the server at the address of the failed member.</summary>
    [Fact]
    public void Of_two_members_with_one_ID_the_live_one_is_found()
    {
        var world = new PoolWorld();
        world.Run(async pools =>
        {
            var members = await pools.StartPoolAsync(3, static options => AsServer(options, Release.BuildTag));
            await members[0].StopAsync();
            await pools.UntilAsync(
                "the first has failed",
                () => members[2].StatusOf(members[0]) == MemberStatus.Failed
            );

            var found = new ServerDirectory(members[2].Pool, wan: null, "dc1").Find(Id);

            Assert.True(found?.IsAlive);
            Assert.Equal(members[1].Name, found?.Server.Name);
        });
    }

    /// <summary>Consul 1.16 closes the connection on a pre-vote, so a candidate that waited for its answer would never be elected.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Raft_asks_only_servers_of_Praetor_for_a_pre_vote(bool isPraetor) =>
        new PoolWorld().Run(async pools =>
        {
            var build = isPraetor ? Release.BuildTag : ConsulBuild;
            var members = await pools.StartPoolAsync(3, options => AsServer(options, build));
            IRaftPeers peers = new ServerDirectory(members[2].Pool, wan: null, "dc1");

            Assert.Equal(isPraetor, peers.Find(new ServerId(Id))?.SupportsPreVote);
        });

    private static PoolOptions AsServer(PoolOptions options, string build) =>
        options with
        {
            Member = options.Member with
            {
                Tags = new SortedList<string, string>(StringComparer.Ordinal)
                {
                    ["role"] = "consul",
                    ["dc"] = "dc1",
                    ["port"] = "8300",
                    ["build"] = build,
                    ["id"] = options.Member.Name == "node-3" ? "0d9a5a5c-0000-0000-0000-000000000003" : Id,
                },
            },
        };
}
