using System.Net;
using Praetor.Consensus;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;
using Praetor.Server.RaftPeers;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.RaftPeers;

public sealed class BootstrapStepTests
{
    /// <summary>Development agents that start together must not all bootstrap at the same moment.</summary>
    [Fact]
    public void Servers_that_bootstrap_alone_query_all_others_one_after_another()
    {
        List<GossipServer> servers = [.. Enumerable.Range(1, 3).Select(Create)];

        var steps = servers.ConvertAll(it =>
            Assert.IsType<BootstrapStep.QueryServers>(
                BootstrapStep.Next(servers, new RaftServer(it.Id, it.Address, Suffrage.Voter), expect: 1)
            )
        );

        Assert.Equal([0, 0.5, 1], steps.Select(static it => it.Delay.TotalSeconds));
        Assert.Equal(
            servers.Select(static it => it.Id),
            steps.Select(static it => it.Configuration.Servers.Single().Id)
        );
        Assert.All(steps, static it => Assert.Equal(2, it.Servers.Count));
    }

    private static GossipServer Create(int number)
    {
        var options = new ClusterServerOptions($"s{number}", 8400 + number);
        var server = ServerMember.From(options.Name, IPAddress.Loopback, options.Tags)!; // The tags are a server's.
        return new GossipServer(server, MemberStatus.Alive, "1.20.0");
    }
}
