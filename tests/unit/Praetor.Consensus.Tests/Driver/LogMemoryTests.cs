using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Consensus.Tests.Core;
using Praetor.TestKit.Consensus;
using Praetor.TestKit.Simulation;
using Praetor.TestKit.Storage;
using Xunit;

namespace Praetor.Consensus.Tests.Driver;

/// <summary>Bug: Raft's queues counted entries and not bytes, so writes during a disk stall filled the heap.</summary>
public sealed class LogMemoryTests
{
    private const int MemoryBytes = 1 << 20;
    private const int LargeBytes = 30_000;
    private const int LargeWritesThatFit = MemoryBytes / 4 / LargeBytes;

    private readonly SimWorld _world = new(1);
    private readonly ListMachine _machine = new();

    [Fact]
    public void Abandoned_writes_do_not_pile_up_during_a_disk_stall() =>
        RunWithSlowDisk(
            async (node, _) =>
            {
                using var clients = new CancellationTokenSource();
                var writes = ProposeLargeAsync(node, 100, clients.Token);
                clients.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => writes);

                // This entry exceeds the budget, so it also shows that all claims were released.
                Assert.True((await ProposeAsync(node, 2 * MemoryBytes)).IsApplied);
                Assert.Equal(LargeWritesThatFit + 1, _machine.Applied.Count);
            }
        );

    [Fact]
    public void Burst_of_large_writes_is_applied_in_bounded_batches_and_a_small_write_overtakes_it() =>
        RunWithSlowDisk(
            async (node, _) =>
            {
                var writes = ProposeLargeAsync(node, 100, CancellationToken.None);

                Assert.True((await ProposeAsync(node, 100)).IsApplied);
                Assert.Equal(LargeWritesThatFit + 1, _machine.Applied.Count);
                Assert.All(await writes, static it => Assert.True(it.IsApplied));
                Assert.InRange(_machine.LargestBatchBytes, LargeBytes, MemoryBytes / 4);
            }
        );

    [Fact]
    public void Backlog_on_a_stalled_disk_rejects_large_writes_but_accepts_small_writes() =>
        RunWithSlowDisk(
            async (node, _) =>
            {
                var writes = ProposeLargeAsync(node, 100, CancellationToken.None);
                await Task.Delay(TimeSpan.FromSeconds(2), _world);

                var parts = await node.ProposeAllAsync(
                    [(new byte[LargeBytes], default), (new byte[1], default)],
                    CancellationToken.None
                );

                Assert.Equal(ProposeStatus.Backlogged, Assert.Single(parts).Status);
                Assert.Equal(ProposeStatus.Backlogged, (await ProposeAsync(node, LargeBytes)).Status);
                Assert.True((await ProposeAsync(node, 100)).IsApplied);
                await writes;
                Assert.Equal(101, _machine.Applied.Count);
            }
        );

    /// <summary>Bug: a disk that stored 240 MB per second rejected three quarters of a burst of 500 MiB.</summary>
    [Theory]
    [InlineData(2, ProposeStatus.Applied)]
    [InlineData(11, ProposeStatus.Backlogged)]
    public void Backlog_on_a_working_disk_rejects_writes_only_after_ten_seconds(int seconds, ProposeStatus expected) =>
        RunWithSlowDisk(
            async (node, _) =>
            {
                var writes = ProposeLargeAsync(node, 100 * LargeWritesThatFit, CancellationToken.None);
                await Task.Delay(TimeSpan.FromSeconds(seconds), _world);

                Assert.Equal(expected, (await ProposeAsync(node, LargeBytes)).Status);
                Assert.All(await writes, static it => Assert.True(it.IsApplied));
            },
            syncSeconds: 0.3
        );

    [Fact]
    public void Writes_that_wait_for_memory_learn_that_the_node_has_stopped() =>
        RunWithSlowDisk(
            async (node, stop) =>
            {
                var writes = ProposeLargeAsync(node, 100, CancellationToken.None);
                stop.Cancel();

                Assert.All(await writes, static it => Assert.Equal(ProposeStatus.Stopped, it.Status));
            }
        );

    [Fact]
    public async Task AppendEntries_waits_for_free_memory_only_if_it_carries_entries()
    {
        var inbox = new CoreInbox(new LogMemory(1024, _world));
        var entries = new RaftInput.Received(CoreBench.Entries("b", 1, 1, 1, commit: 1, 1));
        var commit = new RaftInput.Received(CoreBench.Entries("b", 1, 2, 1, commit: 2));
        await inbox.AddMessageAsync(entries, CancellationToken.None);

        var waiting = inbox.AddMessageAsync(entries, CancellationToken.None).AsTask();
        await inbox.AddMessageAsync(commit, CancellationToken.None);

        Assert.False(waiting.IsCompleted);
        inbox.Memory.Release(default(LogMemory.Claims).Plus(LogMemory.GetClaimedBytes(entries)));
        await waiting;
    }

    private static ValueTask<ProposeOutcome> ProposeAsync(RaftNode node, int bytes) =>
        node.ProposeAsync(new byte[bytes], LogEntryType.Command, CancellationToken.None);

    private static Task<ProposeOutcome[]> ProposeLargeAsync(
        RaftNode node,
        int count,
        CancellationToken cancellationToken
    ) =>
        Task.WhenAll(
            Enumerable
                .Range(0, count)
                .Select(_ => node.ProposeAsync(new byte[LargeBytes], LogEntryType.Command, cancellationToken).AsTask())
        );

    private void RunWithSlowDisk(Func<RaftNode, CancellationTokenSource, Task> test, double syncSeconds = 10)
    {
        var disk = new SimDisk(new Random(1), _world);
        var self = new RaftServer(new ServerId("one"), "127.0.0.1:8300", Suffrage.Voter);
        var options = new RaftOptions
        {
            LocalId = self.Id,
            LocalAddress = self.Address,
            MemoryBytes = MemoryBytes,
        };
        var seams = new RaftSeams
        {
            Disk = disk,
            Machine = _machine,
            Time = _world,
            Random = _world.Random,
            Threads = new SimLoops(_world),
            Loggers = NullLoggerFactory.Instance,
        };
        _world.Run(
            async () =>
            {
                await using var node = new RaftNode(options, seams);
                using var stop = new CancellationTokenSource();
                await node.StartAsync(CancellationToken.None);
                var running = node.BootstrapAndRunAsync(stop.Token);
                Assert.True((await node.LeadershipChanges.ReadAsync(CancellationToken.None)).IsLeader);
                disk.SyncTakes = TimeSpan.FromSeconds(syncSeconds);
                await test(node, stop);
                stop.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
            },
            TimeSpan.FromMinutes(10)
        );
    }
}
