using System.Text;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Serf;
using Praetor.TestKit.Gossip;
using Praetor.TestKit.Storage;
using Xunit;

namespace Praetor.Gossip.Tests.Serf;

public sealed class SnapshotFileTests
{
    private const string FileName = "local.snapshot";

    [Fact]
    public void Snapshot_of_a_real_Serf_node_gives_its_members_and_clocks()
    {
        var disk = DiskWith(
            File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, "GossipCaptures", "serf-n1.snapshot"))
        );
        using var file = SnapshotFile.Open(disk, FileName, rejoinsAfterLeave: false);

        Assert.Equal(["n1", "n2", "n4", "n5"], file.State.Members.Keys);
        Assert.Equal("127.0.0.2:7946", file.State.Members["n2"].ToString());
        Assert.Equal(12ul, file.State.ToTime(SnapshotClock.Members));
        Assert.Equal(2ul, file.State.ToTime(SnapshotClock.Events));
        Assert.Equal(6ul, file.State.ToTime(SnapshotClock.Queries));
    }

    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 6)]
    public void Snapshot_keeps_members_after_a_leave_only_when_rejoin_is_set(bool rejoins, int members)
    {
        var disk = DiskWith(
            File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, "GossipCaptures", "serf-n3.snapshot"))
        );
        using var file = SnapshotFile.Open(disk, FileName, rejoins);

        Assert.Equal(members, file.State.Members.Count);
        Assert.Equal(7ul, file.State.ToTime(SnapshotClock.Members));
    }

    [Fact]
    public void Lines_of_real_nodes_are_written_as_they_were_read()
    {
        foreach (var name in new[] { "serf-n1.snapshot", "serf-n3.snapshot" })
        {
            var lines = File.ReadAllLines(Path.Combine(AppContext.BaseDirectory, "GossipCaptures", name));
            Assert.Equal(lines, lines.Select(line => SnapshotLine.Parse(line)?.ToString()));
        }
    }

    [Theory]
    [InlineData("# comment")]
    [InlineData("alive: x")]
    [InlineData("alive: x y")]
    [InlineData("clock: -1")]
    [InlineData("clock: 18446744073709551616")]
    [InlineData("coordinate: {}")]
    [InlineData("")]
    public void Other_lines_are_ignored(string line) => Assert.Null(SnapshotLine.Parse(line));

    [Fact]
    public void A_line_that_a_crash_cut_off_is_omitted()
    {
        var disk = DiskWith(Encoding.UTF8.GetBytes("clock: 5\nalive: n2 10.0.0.2:7946\nclock: 6"));
        using (var file = SnapshotFile.Open(disk, FileName, rejoinsAfterLeave: false))
        {
            file.Append([new SnapshotLine.Alive("n3", GossipMember.ComputeAddress(3))]);
        }

        using var again = SnapshotFile.Open(disk, FileName, rejoinsAfterLeave: false);
        Assert.Equal(["n2", "n3"], again.State.Members.Keys);
        Assert.Equal(5ul, again.State.ToTime(SnapshotClock.Members));
    }

    [Fact]
    public void Compaction_shrinks_the_file_and_keeps_its_state()
    {
        var disk = DiskWith([]);
        using var file = SnapshotFile.Open(disk, FileName, rejoinsAfterLeave: false);
        for (ulong time = 1; time <= 20_000; time++)
        {
            file.Append([
                new SnapshotLine.Clock(SnapshotClock.Events, time),
                new SnapshotLine.Alive("n" + time % 10, GossipMember.ComputeAddress(3)),
            ]);
            if (file.IsCompactionDue)
            {
                file.Compact();
            }
        }

        using var again = SnapshotFile.Open(disk, FileName, rejoinsAfterLeave: false);
        using var onDisk = disk.OpenRead(FileName);
        Assert.InRange(onDisk.Length, 1, 128 * 1024 + 100);
        Assert.Equal(10, again.State.Members.Count);
        Assert.Equal(20_000ul, again.State.ToTime(SnapshotClock.Events));
    }

    /// <summary>Bug: the agent rejoined its old cluster at the next start.</summary>
    [Fact]
    public void Member_that_joins_during_a_leave_is_not_recorded()
    {
        var disk = DiskWith([]);
        using (var file = SnapshotFile.Open(disk, FileName, rejoinsAfterLeave: false))
        {
            file.Append([new SnapshotLine.Leave()]);
            file.Append([new SnapshotLine.Alive("n3", GossipMember.ComputeAddress(3))]);
        }

        using var again = SnapshotFile.Open(disk, FileName, rejoinsAfterLeave: false);
        Assert.Empty(again.State.Members);
    }

    /// <summary>Bug: the agent did not start until someone had freed space.</summary>
    [Fact]
    public void File_with_half_a_line_opens_on_a_full_disk()
    {
        var disk = new SimDisk(new Random(1));
        using (var written = disk.OpenAppend(FileName))
        {
            written.Append("alive: n2 10.0.0.2:7946\nclock"u8);
        }

        disk.BytesLeft = 0;

        using var file = SnapshotFile.Open(disk, FileName, rejoinsAfterLeave: false);
        Assert.Equal(["n2"], file.State.Members.Keys);
    }

    [Fact]
    public void On_Windows_a_compaction_that_a_reader_prevents_is_repeated_with_the_next_line()
    {
        var disk = new SimDisk(new Random(1)) { RenamesAsWindows = true };
        using var file = SnapshotFile.Open(disk, FileName, rejoinsAfterLeave: false);
        using (disk.OpenRead(FileName))
        {
            Assert.Throws<StorageException>(file.Compact);
        }

        file.Append([new SnapshotLine.Alive("n3", GossipMember.ComputeAddress(3))]);

        using var again = SnapshotFile.Open(disk, FileName, rejoinsAfterLeave: false);
        Assert.Equal(["n3"], again.State.Members.Keys);
    }

    private static MemoryDisk DiskWith(byte[] bytes)
    {
        var disk = new MemoryDisk();
        using var file = disk.OpenAppend(FileName);
        file.Append(bytes);
        return disk;
    }
}
