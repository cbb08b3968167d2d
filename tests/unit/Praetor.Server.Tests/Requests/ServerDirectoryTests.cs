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

    /// <summary>
    /// Bug: after a restart under another name, Raft called the server at the address of the failed member.
    /// </summary>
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
                () => members[2].FindStatus(members[0]) == MemberStatus.Failed
            );

            var found = new ServerDirectory(members[2].Pool, wan: null, "dc1").Find(ServerAt(members[0]));

            Assert.True(found?.IsAlive);
            Assert.Equal(members[1].Name, found?.Server.Name);
        });
    }

    /// <summary>Bug: a member that repeated a server's ID got the messages of Raft for that server.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Raft_address_decides_between_two_live_members_with_the_same_ID(int real) =>
        new PoolWorld().Run(async pools =>
        {
            var members = await pools.StartPoolAsync(3, static options => AsServer(options, Release.BuildTag));

            var found = new ServerDirectory(members[2].Pool, wan: null, "dc1").Find(ServerAt(members[real]));

            Assert.Equal(members[real].Name, found?.Server.Name);
        });

    /// <summary>
    /// Consul 1.16 closes the connection on a pre-vote, so a candidate that waited for its response would never be
    /// elected.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Raft_asks_only_servers_of_Praetor_for_a_pre_vote(bool isPraetor) =>
        new PoolWorld().Run(async pools =>
        {
            var build = isPraetor ? Release.BuildTag : ConsulBuild;
            var members = await pools.StartPoolAsync(3, options => AsServer(options, build));
            IRaftPeers peers = new ServerDirectory(members[2].Pool, wan: null, "dc1");

            Assert.Equal(isPraetor, peers.Find(new ServerId(Id), null)?.SupportsPreVote);
        });

    [Fact]
    public void Failed_remote_server_stays_listed_until_a_live_server_takes_over_its_address() =>
        new PoolWorld().Run(async pools =>
        {
            var own = pools.Start(3, options => AsServer(options, ConsulBuild));
            var far = pools.Start(1, options => AsServer(options, ConsulBuild, "dc2"));
            await far.JoinAsync(own);
            await pools.UntilAsync("it has joined", () => own.Alive == 2);
            await far.StopAsync();
            await pools.UntilAsync("it has failed", () => own.FindStatus(far) == MemberStatus.Failed);
            var directory = new ServerDirectory(own.Pool, own.Pool, "dc1");
            Assert.Single(directory.GetServers("dc2"));
            // Bug: the leader did not probe an external service that had taken the failed server's address.
            Assert.Single(directory.ListAddresses().Distinct());

            var successor = pools.Start(
                1,
                options => AsServer(options with { Member = options.Member with { Name = "new" } }, ConsulBuild)
            );
            await successor.JoinAsync(own);
            await pools.UntilAsync("the successor has joined", () => own.Alive == 2);

            Assert.Empty(directory.GetServers("dc2"));
        });

    /// <summary>
    /// Bug: the leader converted legacy intentions while it still replicated to a leaving Consul 1.7.3 server, which
    /// then panicked.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Old_server_that_has_left_the_gossip_pool_counts_while_it_is_a_Raft_peer(bool isPeer) =>
        new PoolWorld().Run(async pools =>
        {
            var own = pools.Start(3, static options => AsServer(options, Release.BuildTag));
            var old = pools.Start(1, static options => AsServer(options, "1.7.3:8b4a3d95"));
            await old.JoinAsync(own);
            await pools.UntilAsync("the old server has joined", () => own.Alive == 2);
            var peers = isPeer ? new ServerConfiguration([ServerAt(old)]) : ServerConfiguration.Empty;
            await old.Pool.LeaveAsync(CancellationToken.None);
            await pools.UntilAsync("the old server has left", () => own.FindStatus(old) == MemberStatus.Left);

            var directory = new ServerDirectory(own.Pool, wan: null, "dc1") { RaftPeers = () => peers };

            Assert.Equal(isPeer, directory.HasServerWithoutFeatures());
        });

    private static RaftServer ServerAt(PoolMember member) =>
        new(new ServerId(Id), $"{member.Pool.View.Find(member.Name)?.Address}:8300", Suffrage.Voter);

    private static PoolOptions AsServer(PoolOptions options, string build, string datacenter = "dc1") =>
        options with
        {
            Member = options.Member with
            {
                Tags = new SortedList<string, string>(StringComparer.Ordinal)
                {
                    ["role"] = "consul",
                    ["dc"] = datacenter,
                    ["port"] = "8300",
                    ["build"] = build,
                    ["id"] = options.Member.Name == "node-3" ? "0d9a5a5c-0000-0000-0000-000000000003" : Id,
                },
            },
        };
}
