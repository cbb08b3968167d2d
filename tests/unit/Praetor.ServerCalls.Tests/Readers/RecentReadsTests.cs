using System.Net;
using Praetor.Model.Diagnosis;
using Praetor.ServerCalls.Readers;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.ServerCalls.Tests.Readers;

public sealed class RecentReadsTests
{
    [Fact]
    public void Full_table_is_reported_as_incomplete_and_still_records_new_reads()
    {
        var clock = new ManualClock();
        var reads = new RecentReads(2048, clock);
        var key = new ReaderRequest { IsKey = true, Name = "a/b" };
        var read = new ClientRead(ReadSubject.Prefix, "a/", ReaderEntry.Http, null, "curl");
        for (var client = 0; client < 3000; client++)
        {
            reads.Add(read with { Client = new IPAddress(client) }, isBlocking: false);
        }

        Assert.Equal((1025, false), (reads.FindReaders(key).Readers!.Count, reads.FindReaders(key).Complete));
        Assert.Empty(reads.FindReaders(key with { Name = "b" }).Readers!);
        Assert.Empty(reads.FindReaders(key with { IsKey = false }).Readers!);

        // Bug: a flood of denied reads kept all others out for 15 minutes.
        clock.Advance(TimeSpan.FromSeconds(1));
        reads.Add(read with { Name = "b" }, isBlocking: false);
        Assert.Single(reads.FindReaders(key with { Name = "b" }).Readers!);

        clock.Advance(TimeSpan.FromMinutes(15));
        reads.Add(read, isBlocking: false);
        reads.Add(read, isBlocking: true);

        Assert.True(Assert.Single(reads.FindReaders(key).Readers!).Blocking);
        Assert.True(reads.FindReaders(key).Complete);
    }

    [Fact]
    public void Subscription_is_listed_for_as_long_as_it_is_open()
    {
        var clock = new ManualClock();
        var reads = new RecentReads(1, clock);
        using (reads.Hold(new(ReadSubject.Service, "web", ReaderEntry.Agent, IPAddress.Loopback)))
        {
            clock.Advance(TimeSpan.FromDays(1));
            Assert.Single(reads.FindReaders(new() { Name = "web" }).Readers!);
        }

        Assert.Empty(reads.FindReaders(new() { Name = "web" }).Readers!);
    }
}
