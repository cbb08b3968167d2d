using Praetor.Server.Takeover;
using Praetor.TestKit;
using Praetor.TestKit.Storage;
using Xunit;

namespace Praetor.Server.Tests.Takeover;

public sealed class TakeoverFilesTests
{
    [Theory]
    [InlineData("raft/raft.db")]
    [InlineData("raft/wal/segment")]
    public void Takeover_resumes_after_a_power_failure_at_any_point(string log)
    {
        foreach (var seed in TestSeeds.Range(0, 10))
        {
            var wasInterrupted = true;
            for (var changes = 0; wasInterrupted; changes++)
            {
                var disk = new SimDisk(new Random(seed));
                Create(disk, "node-id", "acl-tokens.json", "serf/local.keyring", log);
                var files = new TakeoverFiles(disk);
                disk.ChangesUntilPowerFails = changes;
                wasInterrupted = Record.Exception(files.SetAside) is PowerFailedException;
                disk.Crash();
                disk.ChangesUntilPowerFails = null;

                Assert.True(disk.FileExists(log) || !disk.FileExists("node-id"), "The old ID has lost its log.");
                if (wasInterrupted && files.NeedsTakeover)
                {
                    files.SetAside();
                }

                Assert.True(files is { NeedsTakeover: false, IsJoining: true });
                Assert.Equal(["acl-tokens.json", "consul-backup-1", "raft", "serf"], disk.List(""));
                Assert.Equal(["joining", "raft.db"], disk.List("raft"));
                Assert.True(disk.FileExists("consul-backup-1/node-id"));
                Assert.True(disk.FileExists($"consul-backup-1/{log}"));
            }
        }
    }

    [Theory]
    [InlineData("node-id")]
    [InlineData("raft/raft.db")]
    public void Files_of_an_earlier_takeover_are_not_overwritten(string earlier)
    {
        var disk = new SimDisk(new Random(1));
        Create(disk, "node-id", "raft/raft.db", $"consul-backup-1/{earlier}");

        new TakeoverFiles(disk).SetAside();

        Assert.Single(disk.List("consul-backup-1"));
        Assert.Equal(["node-id", "raft"], disk.List("consul-backup-2"));
    }

    [Fact]
    public void Finished_takeover_leaves_only_the_raft_db_marker_that_keeps_Consul_from_starting()
    {
        var disk = new SimDisk(new Random(1));
        Create(disk, "node-id", "raft/raft.db");
        var files = new TakeoverFiles(disk);
        files.SetAside();

        files.FinishJoining();
        disk.Crash();

        Assert.True(files is { NeedsTakeover: false, IsJoining: false });
        Assert.Equal(["raft.db"], disk.List("raft"));
    }

    private static void Create(SimDisk disk, params string[] paths)
    {
        foreach (var path in paths)
        {
            var directory = path[..Math.Max(0, path.LastIndexOf('/'))];
            disk.CreateDirectory(directory);
            disk.OpenAppend(path).Dispose();
            disk.SyncDirectory(directory);
        }
    }
}
