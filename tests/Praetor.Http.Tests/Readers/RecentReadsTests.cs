using System.Net;
using Praetor.Acl.Authorizer;
using Praetor.Http.Readers;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Http.Tests.Readers;

public sealed class RecentReadsTests
{
    [Fact]
    public void Full_table_says_so_and_has_room_when_its_reads_have_expired()
    {
        var clock = new ManualClock();
        var reads = new RecentReads(clock);
        var read = new ClientRead(AclResource.Key, "a/", IsPrefix: true, null, "curl");
        for (var client = 0; client < 3000; client++)
        {
            reads.Add(read with { Client = new IPAddress(client) }, isBlocking: false);
        }

        Assert.Equal((2048, false), (reads.Of(AclResource.Key, "a/b").Count, reads.IsComplete("a/b")));
        Assert.Empty(reads.Of(AclResource.Key, "b"));
        Assert.Empty(reads.Of(AclResource.Service, "a/"));

        clock.Advance(TimeSpan.FromMinutes(15));
        reads.Add(read, isBlocking: false);
        reads.Add(read, isBlocking: true);

        Assert.True(Assert.Single(reads.Of(AclResource.Key, "a/b")).Value.IsBlocking);
        Assert.True(reads.IsComplete("a/b"));
    }
}
