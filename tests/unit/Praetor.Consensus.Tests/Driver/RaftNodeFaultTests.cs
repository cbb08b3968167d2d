using System.Text;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Consensus.Tests.Log;
using Praetor.Foundation.Storage;
using Praetor.TestKit;
using Praetor.TestKit.Consensus;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Simulation;
using Praetor.TestKit.Storage;
using Xunit;

namespace Praetor.Consensus.Tests.Driver;

/// <summary>The whole driver over a disk that fails, is slow, and loses power.</summary>
public sealed class RaftNodeFaultTests
{
    private static readonly ServerId One = new("one");

    [Fact]
    public void A_failed_sync_ends_the_node_and_acknowledges_nothing()
    {
        var world = new SimWorld(1);
        var disk = new SimDisk(new Random(1), world);
        world.Run(
            async () =>
            {
                await using var node = NewNode(world, disk, new ListMachine());
                var running = await RunAsync(node);
                disk.FailsSyncs = true;
                var proposal = await ProposeAsync(node, "a");
                Assert.Equal(ProposeStatus.Stopped, proposal.Status);
                var failure = await Assert.ThrowsAsync<StorageException>(() => running);
                Assert.Contains("input/output error", failure.Message, StringComparison.Ordinal);
                Assert.Equal(ProposeStatus.Stopped, (await ProposeAsync(node, "b")).Status);
            },
            TimeSpan.FromMinutes(1)
        );
    }

    [Fact]
    public void Many_proposals_share_the_syncs_of_a_slow_disk()
    {
        var world = new SimWorld(1);
        var disk = new SimDisk(new Random(1), world) { SyncTakes = TimeSpan.FromMilliseconds(20) };
        world.Run(
            async () =>
            {
                await using var node = NewNode(world, disk, new ListMachine());
                using var stop = new CancellationTokenSource();
                var running = await RunAsync(node, stop.Token);
                var before = disk.Syncs;
                await Task.WhenAll(Enumerable.Range(0, 200).Select(n => ProposeAsync(node, $"{n}").AsTask()));

                // One for the first, one for all the others, and one for each of the small segments that they fill.
                Assert.InRange(disk.Syncs - before, 2, 8);
                stop.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
            },
            TimeSpan.FromMinutes(1)
        );
    }

    /// <summary>
    /// Goal: while the disk of a single server stalls, reads are served and the log says what is wrong.
    /// Method: a disk that takes 12 s for a sync, and more writes than the loops can queue for it.
    /// </summary>
    [Fact]
    public void A_stalled_disk_of_a_single_server_stops_no_reads_and_is_logged()
    {
        var world = new SimWorld(1);
        var disk = new SimDisk(new Random(1), world);
        using var log = new LogRecorder();
        world.Run(
            async () =>
            {
                await using var node = NewNode(world, disk, new ListMachine(), loggers: log);
                using var stop = new CancellationTokenSource();
                var running = await RunAsync(node, stop.Token);
                disk.SyncTakes = TimeSpan.FromSeconds(12);
                var proposals = new List<Task<ProposeOutcome>>();
                for (var n = 0; n < 1000; n++)
                {
                    proposals.Add(ProposeAsync(node, $"{n}").AsTask());
                    await Task.Delay(TimeSpan.FromMilliseconds(10), world);
                    Assert.True(node.ServesNewest);
                }

                var line = Assert.Single(log.Lines, line => line.Level == LogLevel.Warning);
                Assert.StartsWith("The disk has not completed a write", line.Text, StringComparison.Ordinal);
                disk.SyncTakes = TimeSpan.Zero;
                Assert.All(await Task.WhenAll(proposals), outcome => Assert.True(outcome.IsApplied));
                Assert.Contains(log.Lines, line => line.Text.Contains("again", StringComparison.Ordinal));
                stop.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
            },
            TimeSpan.FromMinutes(2)
        );
    }

    [Fact]
    public void A_server_whose_disk_is_full_is_elected_and_takes_writes_when_there_is_space_again()
    {
        var world = new SimWorld(1);
        var disk = new SimDisk(new Random(1), world);
        world.Run(
            async () =>
            {
                await using (var before = NewNode(world, disk, new ListMachine()))
                {
                    using var end = new CancellationTokenSource();
                    var ending = await RunAsync(before, end.Token);
                    await ProposeAsync(before, "a");
                    end.Cancel();
                    await Assert.ThrowsAnyAsync<OperationCanceledException>(() => ending);
                }

                // It cannot write its vote.
                disk.BytesLeft = 3;
                var machine = new ListMachine();
                await using var node = NewNode(world, disk, machine);
                await node.StartAsync(CancellationToken.None);
                using var stop = new CancellationTokenSource();
                var running = node.BootstrapAndRunAsync(stop.Token);
                await Task.Delay(TimeSpan.FromSeconds(30), world);
                Assert.False(running.IsCompleted);
                Assert.False(node.ServesNewest);

                disk.BytesLeft = long.MaxValue;
                while (!node.ServesNewest)
                {
                    await Task.Delay(TimeSpan.FromMilliseconds(10), world);
                }

                // It cannot write an entry, and writes half of it.
                disk.BytesLeft = 30;
                var proposal = ProposeAsync(node, "b");
                await Task.Delay(TimeSpan.FromSeconds(30), world);
                Assert.False(proposal.IsCompleted);
                disk.BytesLeft = long.MaxValue;
                Assert.True((await proposal).IsApplied);
                Assert.Equal(["a", "b"], machine.Commands);
                stop.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
            },
            TimeSpan.FromMinutes(5)
        );
    }

    [Fact]
    public void Snapshot_that_fails_on_a_full_disk_does_not_stop_later_writes()
    {
        var world = new SimWorld(1);
        var disk = new SimDisk(new Random(1), world);
        world.Run(
            async () =>
            {
                await using var node = NewNode(world, disk, new ListMachine());
                using var stop = new CancellationTokenSource();
                var running = await RunAsync(node, stop.Token);
                await ProposeAsync(node, "a");
                disk.BytesLeft = 3;
                await Assert.ThrowsAsync<StorageException>(() =>
                    node.TakeSnapshotAsync(CancellationToken.None).AsTask()
                );
                disk.BytesLeft = long.MaxValue;
                Assert.Empty(disk.List("raft/snapshots"));
                Assert.True((await ProposeAsync(node, "b")).IsApplied);
                Assert.Equal(node.Applied, (await node.TakeSnapshotAsync(CancellationToken.None)).Index);
                stop.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
            },
            TimeSpan.FromMinutes(1)
        );
    }

    /// <summary>
    /// Goal: with the real loops too, a power failure loses nothing that a caller was told. Method: eight callers
    /// write, snapshots are taken, the power fails at a random change of the disk; then the node starts again and is
    /// asked.
    /// </summary>
    [Fact]
    public void A_power_failure_under_load_loses_nothing_acknowledged()
    {
        var acknowledged = 0;
        foreach (var seed in TestSeeds.Range(0, 60))
        {
            var world = new SimWorld(seed);
            var disk = new SimDisk(new Random(seed), world) { SyncTakes = TimeSpan.FromMilliseconds(2) };
            var told = new SortedDictionary<ulong, string>();
            for (var life = 0; life < 4; life++)
            {
                world.Run(() => LiveAsync(world, disk, told), TimeSpan.FromMinutes(10));
                disk.Crash();
            }

            acknowledged += told.Count;
        }

        Assert.True(acknowledged > 2000);
    }

    [Fact]
    public void A_torn_tail_is_cut_with_a_warning_that_says_where_and_how_much()
    {
        const string Segment = "raft/log/00000000000000000001.log";
        var world = new SimWorld(1);
        var disk = new SimDisk(new Random(1), world);
        using var log = new LogRecorder();
        world.Run(
            async () =>
            {
                await LiveBrieflyAsync(world, disk, NullLoggerFactory.Instance);
                long end;
                using (var file = disk.OpenAppend(Segment))
                {
                    end = file.Length;
                    file.Append("half a record"u8);
                }

                await LiveBrieflyAsync(world, disk, log);
                var line = Assert.Single(log.Lines, line => line.Level == LogLevel.Warning);
                Assert.Equal(
                    $"The last write to the Raft log was incomplete, which is normal after a crash: {disk.Description}/{Segment} was truncated at "
                        + $"offset {end}, and 13 bytes were removed",
                    line.Text
                );
            },
            TimeSpan.FromMinutes(1)
        );
    }

    [Fact]
    public void A_log_that_is_whole_is_opened_without_a_warning()
    {
        var world = new SimWorld(1);
        var disk = new SimDisk(new Random(1), world);
        using var log = new LogRecorder();
        world.Run(
            async () =>
            {
                await LiveBrieflyAsync(world, disk, log);
                await LiveBrieflyAsync(world, disk, log);
                Assert.NotEmpty(log.Lines);
                Assert.DoesNotContain(log.Lines, line => line.Level >= LogLevel.Warning);
            },
            TimeSpan.FromMinutes(1)
        );
    }

    [Fact]
    public void Server_that_is_missing_from_its_Raft_configuration_starts_with_a_warning()
    {
        var world = new SimWorld(1);
        using var log = new LogRecorder();
        var raftPeers = new ServerConfiguration([
            new RaftServer(new ServerId("two"), "b:8300", Suffrage.Voter),
            new RaftServer(new ServerId("three"), "c:8300", Suffrage.Voter),
        ]);
        world.Run(
            async () =>
            {
                await using var node = NewNode(world, await CreateDiskAsync(raftPeers), new ListMachine(), log);
                await node.StartAsync(CancellationToken.None);
            },
            TimeSpan.FromMinutes(1)
        );
        var warning = Assert.Single(log.Lines, line => line.Level == LogLevel.Warning);
        Assert.Contains("two at b:8300, three at c:8300", warning.Text, StringComparison.Ordinal);
    }

    /// <summary>Bug: the advice to remove node-id ended in an unhandled exception.</summary>
    [Fact]
    public void Server_with_the_wrong_ID_is_rejected_and_the_error_names_the_stored_ID()
    {
        var world = new SimWorld(1);
        var raftPeers = new ServerConfiguration([
            new RaftServer(new ServerId("before"), "127.0.0.1:8300", Suffrage.Voter),
        ]);
        var failure = Assert.Throws<StorageException>(() =>
            world.Run(
                async () =>
                {
                    await using var node = NewNode(world, await CreateDiskAsync(raftPeers), new ListMachine());
                    await node.StartAsync(CancellationToken.None);
                },
                TimeSpan.FromMinutes(1)
            )
        );
        Assert.Contains("If this host is a clone", failure.Message, StringComparison.Ordinal);
        Assert.Contains("Start this server with -node-id before", failure.Message, StringComparison.Ordinal);
    }

    private static async Task<MemoryDisk> CreateDiskAsync(ServerConfiguration raftPeers)
    {
        var disk = new MemoryDisk();
        var options = new RaftDiskOptions
        {
            DirectoryPath = "raft",
            SegmentBytes = 2000,
            SnapshotsRetained = 2,
            Salt = 1,
        };
        using var opened = await RaftDisk.OpenAsync(disk, options);
        await opened.AppendAsync(ConfigurationCodec.FirstEntry(raftPeers));
        return disk;
    }

    private static async Task LiveAsync(SimWorld world, SimDisk disk, SortedDictionary<ulong, string> told)
    {
        var machine = new ListMachine();
        await using var node = NewNode(world, disk, machine);
        using var stop = new CancellationTokenSource();
        var running = await RunAsync(node, stop.Token);
        var states = machine.Applied.ToDictionary(entry => entry.Index, entry => entry.Command);
        Assert.All(told, entry => Assert.Equal(entry.Value, states.GetValueOrDefault(entry.Key)));

        disk.ChangesUntilPowerFails = world.Random.Next(150);
        var callers = Enumerable.Range(0, 8).Select(caller => WriteAsync(world, node, caller, told)).ToList();
        callers.Add(SnapshotAsync(world, node));
        await Task.WhenAll(callers);
        await Assert.ThrowsAnyAsync<Exception>(() => running);
    }

    private static async Task WriteAsync(
        SimWorld world,
        RaftNode node,
        int caller,
        SortedDictionary<ulong, string> told
    )
    {
        for (var n = 0; ; n++)
        {
            var command = $"{world.Now.Ticks} {caller} {n} {new string('x', world.Random.Next(100))}";
            var outcome = await ProposeAsync(node, command);
            if (!outcome.IsApplied)
            {
                return;
            }

            told.Add(outcome.Index.Value, command);
        }
    }

    private static async Task SnapshotAsync(SimWorld world, RaftNode node)
    {
        try
        {
            while (true)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(world.Random.Next(1, 30)), world);
                await node.TakeSnapshotAsync(CancellationToken.None);
            }
        }
        catch (Exception ended)
            when (ended
                    is PowerFailedException
                        or OperationCanceledException
                        or System.Threading.Channels.ChannelClosedException
            )
        {
            // The node has ended, by this loop's disk or another's.
        }
    }

    private static ValueTask<ProposeOutcome> ProposeAsync(RaftNode node, string command) =>
        node.ProposeAsync(Encoding.UTF8.GetBytes(command), LogEntryType.Command, CancellationToken.None);

    private static async Task<Task> RunAsync(RaftNode node, CancellationToken stopping = default)
    {
        await node.StartAsync(CancellationToken.None);
        var running = node.BootstrapAndRunAsync(stopping);
        while (!(await node.LeadershipChanges.ReadAsync(CancellationToken.None)).IsLeader)
        {
            // The level says when.
        }

        return running;
    }

    private static async Task LiveBrieflyAsync(SimWorld world, SimDisk disk, ILoggerFactory loggers)
    {
        await using var node = NewNode(world, disk, new ListMachine(), loggers: loggers);
        using var stop = new CancellationTokenSource();
        var running = await RunAsync(node, stop.Token);
        Assert.True((await ProposeAsync(node, "a")).IsApplied);
        stop.Cancel();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    private static RaftNode NewNode(SimWorld world, IDisk disk, ListMachine machine, ILoggerFactory? loggers = null) =>
        new(
            new RaftOptions
            {
                LocalId = One,
                LocalAddress = "127.0.0.1:8300",
                SegmentBytes = 2000,
                TrailingLogs = 20,
            },
            new RaftSeams
            {
                Disk = disk,
                Machine = machine,
                Time = world,
                Random = world.Random,
                Threads = new SimLoops(world),
                Loggers = loggers ?? NullLoggerFactory.Instance,
            }
        );
}
