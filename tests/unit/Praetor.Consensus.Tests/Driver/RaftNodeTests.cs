using System.Diagnostics.Metrics;
using System.Text;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Wire;
using Praetor.TestKit.Consensus;
using Praetor.TestKit.Metrics;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Consensus.Tests.Driver;

/// <summary>The whole driver of a cluster of one, in a simulated world.</summary>
public sealed class RaftNodeTests
{
    private static readonly ServerId One = new("one");
    private readonly MemoryDisk _disk = new();
    private readonly SimWorld _world = new(seed: 1);
    private ListMachine _machine = new();

    [Fact]
    public void Single_server_becomes_the_leader_at_once()
    {
        Run(async node =>
        {
            await ReadyAsync(node);
            Assert.True(_world.Now < TimeSpan.FromMilliseconds(50), $"It took {_world.Now}.");
            Assert.True(node.View.IsReadyLeader);
            Assert.Equal(One, node.View.Leader?.Id);
            Assert.Equal(new Term(2), node.View.Term);
            Assert.Equal(TimeSpan.Zero, node.View.LastContact);
        });
    }

    [Fact]
    public void Proposal_gets_its_index_and_the_result_of_the_state_machine()
    {
        Run(async node =>
        {
            await ReadyAsync(node);
            var outcome = await ProposeAsync(node, "a");
            Assert.Equal(new ProposeOutcome(ProposeStatus.Applied, new LogIndex(3), new ListMachine.Did("a")), outcome);
            Assert.Equal(["a"], _machine.Commands);
            Assert.Equal(outcome.Index, node.Applied);
            Assert.Equal(outcome.Index, _machine.Batch);
        });
    }

    [Fact]
    public void Wait_for_a_read_index_completes_only_when_an_entry_of_the_requested_term_is_applied()
    {
        Run(async node =>
        {
            await ReadyAsync(node);
            var next = node.Applied.Next;
            using var timeout = new CancellationTokenSource();
            var inThisTerm = node.AwaitAppliedAsync(next, node.Term, timeout.Token);
            var inLaterTerm = node.AwaitAppliedAsync(next, node.Term.Next, timeout.Token);
            await node.ReadIndexAsync(CancellationToken.None);
            Assert.False(inThisTerm.IsCompleted);

            await ProposeAsync(node, "a");
            Assert.True(await inThisTerm);
            await node.ReadIndexAsync(CancellationToken.None);
            timeout.Cancel();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(async () => await inLaterTerm);
        });
    }

    [Fact]
    public void Traced_proposal_has_spans_for_append_commit_and_apply()
    {
        Run(async node =>
        {
            await ReadyAsync(node);
            using var trace = new RecordedTrace();
            await ProposeAsync(node, "a");
            await node.ReadIndexAsync(CancellationToken.None);
            Assert.Equal(
                [
                    "raft.propose/raft.append",
                    "raft.propose/raft.commit",
                    "raft.propose/raft.apply",
                    "raft.propose",
                    "raft.verify_leader",
                ],
                trace.Paths
            );
        });
    }

    [Fact]
    public void Proposals_of_many_callers_are_applied_in_the_order_of_their_indexes()
    {
        Run(async node =>
        {
            await ReadyAsync(node);
            var outcomes = await Task.WhenAll(
                Enumerable.Range(0, 1000).Select(n => ProposeAsync(node, $"{n}").AsTask())
            );
            Assert.All(outcomes, outcome => Assert.True(outcome.IsApplied));
            Assert.Equal(1000, outcomes.Select(outcome => outcome.Index).Distinct().Count());
            Assert.Equal(_machine.Applied.OrderBy(entry => entry.Index), _machine.Applied);
        });
    }

    [Fact]
    public void What_was_acknowledged_is_there_after_a_restart()
    {
        Run(async node =>
        {
            await ReadyAsync(node);
            await ProposeAsync(node, "a");
            await ProposeAsync(node, "b");
        });
        _machine = new ListMachine();
        Run(async node =>
        {
            await ReadyAsync(node);
            Assert.Equal(["a", "b"], _machine.Commands);
            Assert.Equal(new Term(3), node.View.Term);
            Assert.True((await ProposeAsync(node, "c")).IsApplied);
        });
    }

    /// <summary>Bug: the replay was one batch, so a server with a long log ran out of memory at every start.</summary>
    [Fact]
    public void Log_is_replayed_in_batches_that_are_bounded_in_bytes()
    {
        Run(async node =>
        {
            await ReadyAsync(node);
            for (var count = 0; count < 30; count++)
            {
                await ProposeAsync(node, new string('x', 500_000));
            }
        });
        _machine = new ListMachine();

        Run(ReadyAsync);

        Assert.Equal(30, _machine.Applied.Count);
        Assert.InRange(_machine.LargestBatchBytes, 500_000, 5 << 20);
    }

    [Fact]
    public void A_barrier_and_a_read_see_everything_before_them()
    {
        Run(async node =>
        {
            await ReadyAsync(node);
            var before = ProposeAsync(node, "a").AsTask();
            Assert.True((await node.BarrierAsync(CancellationToken.None)).IsApplied);
            Assert.True(before.IsCompletedSuccessfully);
            var read = await node.ReadIndexAsync(CancellationToken.None);
            Assert.Equal(ReadStatus.Confirmed, read.Status);
            Assert.True(node.Applied >= read.Index);
            Assert.Equal(["a"], _machine.Commands);
        });
    }

    [Fact]
    public void Snapshots_are_taken_when_due_and_the_log_is_compacted()
    {
        Run(
            async node =>
            {
                await ReadyAsync(node);
                for (var n = 0; n < 300; n++)
                {
                    await ProposeAsync(node, $"command {n} {new string('x', 100)}");
                }

                Assert.True(_disk.List("raft/log").Count > 3);
                await Task.Delay(TimeSpan.FromSeconds(31), _world);
                Assert.Equal(new LogIndex(302), node.View.Snapshot);
                await ProposeAsync(node, "last");
            },
            Small
        );
        Assert.Single(_disk.List("raft/snapshots"));
        Assert.Equal(2, _disk.List("raft/log").Count);
        var before = _machine.Applied;
        _machine = new ListMachine();
        Run(
            async node =>
            {
                await ReadyAsync(node);
                Assert.Equal(1, _machine.Restores);
                Assert.Equal(before, _machine.Applied);
            },
            Small
        );
    }

    /// <summary>
    /// Bug: only the number of entries counted, so a writer of large ones could fill the disk with a state that stayed
    /// small.
    /// </summary>
    [Fact]
    public void Large_entries_trigger_snapshots_and_compaction_below_the_entry_count_threshold()
    {
        Run(
            async node =>
            {
                await ReadyAsync(node);
                await WriteUntilSnapshotAsync(node, entries: 8);
                await WriteUntilSnapshotAsync(node, entries: 17);
                await ProposeAsync(node, "last");
            },
            static it => Small(it) with { SnapshotThreshold = 30, TrailingLogs = 30 }
        );

        // Each of these entries fills a segment.
        Assert.InRange(_disk.List("raft/log").Count, 17, 20);

        async Task WriteUntilSnapshotAsync(RaftNode node, int entries)
        {
            for (var n = 0; n < entries; n++)
            {
                await ProposeAsync(node, new string('x', 128 * 1024));
            }

            await Task.Delay(TimeSpan.FromSeconds(31), _world);
            Assert.Equal(node.Applied, node.View.Snapshot);
        }
    }

    [Fact]
    public void Only_the_newest_snapshots_are_kept()
    {
        Run(async node =>
        {
            await ReadyAsync(node);
            for (var n = 0; n < 4; n++)
            {
                await ProposeAsync(node, $"{n}");
                var meta = await node.TakeSnapshotAsync(CancellationToken.None);
                Assert.Equal(node.Applied, meta.Index);
                Assert.Equal(meta, await node.TakeSnapshotAsync(CancellationToken.None));
            }

            Assert.Equal(2, _disk.List("raft/snapshots").Count);
        });
    }

    [Fact]
    public void Directory_with_the_store_of_Consul_is_rejected_with_advice_for_migration()
    {
        _disk.CreateDirectory("raft");
        _disk.OpenAppend("raft/raft.db").Dispose();
        var failure = Assert.Throws<StorageException>(() => Run(_ => Task.CompletedTask));
        Assert.Contains("docs/howto/move-from-consul.md", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_entry_that_is_too_large_is_rejected()
    {
        Run(async node =>
        {
            await ReadyAsync(node);
            var outcome = await node.ProposeAsync(
                new byte[(64 << 20) + 1],
                LogEntryType.Command,
                CancellationToken.None
            );
            Assert.Equal(ProposeStatus.TooLarge, outcome.Status);
        });
    }

    [Fact]
    public void A_server_that_was_never_added_to_a_cluster_rejects_proposals()
    {
        Run(
            async node =>
            {
                Assert.Equal(ProposeStatus.NotLeader, (await ProposeAsync(node, "a")).Status);
                Assert.Equal(ReadStatus.NotLeader, (await node.ReadIndexAsync(CancellationToken.None)).Status);
            },
            bootstraps: false
        );
    }

    [Fact]
    public void Waiting_callers_get_an_error_when_the_node_stops()
    {
        List<Task<ProposeOutcome>> late = [];
        Run(
            async node =>
            {
                await ReadyAsync(node);
                late.AddRange(Enumerable.Range(0, 5000).Select(n => ProposeAsync(node, $"{n}").AsTask()));
            },
            afterwards: async () =>
            {
                var statuses = (await Task.WhenAll(late)).Select(outcome => outcome.Status).Distinct().ToList();
                Assert.Contains(ProposeStatus.Stopped, statuses);
                Assert.DoesNotContain(ProposeStatus.NotLeader, statuses);
            }
        );
    }

    [Fact]
    public void The_node_measures_commits_applies_and_snapshots()
    {
        var seen = new SortedSet<string>(StringComparer.Ordinal);
        var thread = Environment.CurrentManagedThreadId;
        using var listener = new MeterListener
        {
            InstrumentPublished = (instrument, self) =>
            {
                if (instrument.Meter.Name == "praetor.raft")
                {
                    self.EnableMeasurementEvents(instrument);
                }
            },
        };
        listener.SetMeasurementEventCallback<double>((instrument, _, _, _) => Note(instrument));
        listener.SetMeasurementEventCallback<long>((instrument, _, _, _) => Note(instrument));
        listener.Start();
        Run(async node =>
        {
            await ReadyAsync(node);
            await ProposeAsync(node, "a");
            await node.TakeSnapshotAsync(CancellationToken.None);
        });
        Assert.ProperSuperset(
            new SortedSet<string>(StringComparer.Ordinal)
            {
                "praetor.raft.core.busy",
                "raft.apply",
                "raft.commitTime",
                "raft.fsm.apply",
                "raft.leader.dispatchLog",
                "raft.snapshot.persist",
                "raft.state.leader",
            },
            seen
        );

        void Note(Instrument instrument)
        {
            // The instruments are the process's, and other tests measure beside this one; a world has one thread.
            if (Environment.CurrentManagedThreadId == thread)
            {
                seen.Add(instrument.Name);
            }
        }
    }

    [Fact]
    public void Leader_reports_the_age_of_its_oldest_entry()
    {
        List<double> ages = [];
        using var listener = new MeterListener
        {
            InstrumentPublished = static (instrument, self) =>
            {
                if (instrument is { Meter.Name: "praetor.raft", Name: "raft.leader.oldestLogAge" })
                {
                    self.EnableMeasurementEvents(instrument);
                }
            },
        };
        // The listener also sees the nodes of tests that run at the same time. They report other ages, or NaN as
        // followers.
        listener.SetMeasurementEventCallback<double>((_, value, _, _) => ages.Add(value));
        listener.Start();
        Run(async node =>
        {
            await ReadyAsync(node);
            await Task.Delay(TimeSpan.FromMinutes(4), _world);
            await ProposeAsync(node, "a");
            listener.RecordObservableInstruments();
        });
        Assert.Contains(ages, static age => age is >= 240_000 and <= 241_000);
    }

    [Fact]
    public void Entries_say_when_they_were_appended()
    {
        Run(async node =>
        {
            await ReadyAsync(node);
            await Task.Delay(TimeSpan.FromSeconds(5), _world);
            await ProposeAsync(node, "a");
        });
        using var disk = SimCluster.Finished(
            RaftDisk
                .OpenAsync(
                    _disk,
                    new RaftDiskOptions
                    {
                        DirectoryPath = "raft",
                        SegmentBytes = 1000,
                        SnapshotsRetained = 1,
                        Salt = 1,
                    }
                )
                .AsTask()
        );
        var times = disk
            .Log.Read(new LogIndex(1), new LogIndex(3), 1 << 20)!
            .Select(entry => entry.AppendedAt)
            .ToList();
        Assert.Equal(GoTime.Zero, times[0]);
        Assert.Equal(DateTimeOffset.UnixEpoch, times[1].ToDateTimeOffset(), TimeSpan.FromMilliseconds(100));
        Assert.Equal(times[1].ToDateTimeOffset().AddSeconds(5), times[2].ToDateTimeOffset());
    }

    private static RaftOptions Small(RaftOptions options) =>
        options with
        {
            SegmentBytes = 4096,
            SnapshotThreshold = 200,
            TrailingLogs = 20,
        };

    private static ValueTask<ProposeOutcome> ProposeAsync(RaftNode node, string command) =>
        node.ProposeAsync(Encoding.UTF8.GetBytes(command), LogEntryType.Command, CancellationToken.None);

    [Fact]
    public void Restore_on_a_stopped_node_does_not_hang()
    {
        RaftNode? stopped = null;
        StateUpload? upload = null;
        Run(
            async node =>
            {
                await ReadyAsync(node);
                (stopped, upload) = (node, node.BeginRestore());
            },
            afterwards: async () =>
            {
                using (upload)
                {
                    Assert.Equal(ClusterChangeStatus.Stopped, await stopped!.RestoreAsync(upload!, new LogIndex(1))); // Set above.
                }
            }
        );
    }

    private static async Task ReadyAsync(RaftNode node)
    {
        while (!(await node.LeadershipChanges.ReadAsync()).IsLeader)
        {
            // The level says when.
        }
    }

    private void Run(
        Func<RaftNode, Task> test,
        Func<RaftOptions, RaftOptions>? change = null,
        Func<Task>? afterwards = null,
        bool bootstraps = true
    )
    {
        var options = new RaftOptions { LocalId = One, LocalAddress = "127.0.0.1:8300" };
        _world.Run(
            async () =>
            {
                await using var node = new RaftNode(
                    change is null ? options : change(options),
                    new RaftSeams
                    {
                        Disk = _disk,
                        Machine = _machine,
                        Time = _world,
                        Random = _world.Random,
                        Threads = new SimLoops(_world),
                        Loggers = NullLoggerFactory.Instance,
                    }
                );
                await node.StartAsync(CancellationToken.None);
                using var stop = new CancellationTokenSource();
                var running = bootstraps ? node.BootstrapAndRunAsync(stop.Token) : node.RunAsync(stop.Token);
                await test(node);
                stop.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
                await (afterwards?.Invoke() ?? Task.CompletedTask);
            },
            TimeSpan.FromMinutes(5)
        );
    }
}
