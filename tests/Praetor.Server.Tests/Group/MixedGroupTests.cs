using System.Net;
using Praetor.Gossip.Serf;
using Praetor.Model;
using Praetor.Server.Tests.Running;
using Praetor.TestKit.Logging;
using Xunit;

namespace Praetor.Server.Tests.Group;

public sealed class MixedGroupTests
{
    [Theory]
    [InlineData("f8cda0a9", true)]
    [InlineData(Release.RevisionPrefix + "0.1.0", false)]
    public async Task Server_beside_one_of_Consul_says_which_calls_it_does_not_answer(string revision, bool isWarned)
    {
        using var log = new LogRecorder();
        await using var server = await RunningServer.StartAsync(log);
        var tags = RunningServer.Tags("dc1");
        tags["build"] = $"1.16.4:{revision}";
        var other = new SerfMember("other", IPAddress.Parse("10.0.0.2"), 8301, MemberStatus.Alive) { Tags = tags };

        server.MemberChanged(new SerfEvent.Member(MemberChange.Joined, other));

        Assert.Equal(
            isWarned,
            log.Lines.Any(it => it.Text.EndsWith("cannot move yet: server=other", StringComparison.Ordinal))
        );
    }
}
