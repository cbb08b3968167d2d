using System.Text;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;
using Praetor.TestKit;
using Praetor.TestKit.Consensus;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Simulation;
using Praetor.TestKit.Storage;
using Xunit;

namespace Praetor.Consensus.Tests.Driver;

/// <summary>
/// What a server does at start with a data directory that a crash, a broken disk or a person has changed.
/// </summary>
public sealed class RaftNodeRecoveryTests : IDisposable
{
    private const string Acceptance = "raft/accept-data-loss";
    private static readonly ServerId One = new("one");
    private readonly SimWorld _world = new(1);
    private readonly LogRecorder _log = new();
    private SimDisk _disk;

    public RaftNodeRecoveryTests() => _disk = new SimDisk(new Random(1), _world);

    public void Dispose() => _log.Dispose();

    /// <summary>
    /// Bug: a kill during the first start left a term without a log, and no server was ever elected.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void First_start_succeeds_after_an_interruption_at_any_disk_operation(bool isPowerLost)
    {
        for (var changes = 0; changes < 60; changes++)
        {
            _disk = new SimDisk(new Random(TestSeeds.Shift(changes)), _world)
            {
                ChangesUntilPowerFails = changes,
                KeepsReservedSpace = true,
            };
            _world.Run(
                async () =>
                {
                    await using var node = NewNode(new ListMachine());
                    await Assert.ThrowsAnyAsync<Exception>(async () =>
                    {
                        await node.StartAsync(CancellationToken.None);
                        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(5), _world);
                        await node.BootstrapAndRunAsync(stop.Token);
                    });
                },
                TimeSpan.FromHours(1)
            );
            if (isPowerLost)
            {
                _disk.Crash();
            }
            else
            {
                _disk.Kill();
            }

            Live(["a"]);
        }
    }

    /// <summary>Bug: 9,800 entries were gone, and the log spoke of 143 bytes.</summary>
    [Fact]
    public void Log_whose_end_is_cut_off_is_rejected_with_the_missing_entries_until_the_operator_accepts()
    {
        Live(Commands(1, 200));
        var segments = _disk.List("raft/log");
        Resize($"raft/log/{segments[^1]}", length => length / 2);
        _disk.Delete($"raft/log/{segments[^1]}");
        var last = ulong.Parse(segments[^1].AsSpan(0, 20), System.Globalization.CultureInfo.InvariantCulture) - 1;

        var rejection = Rejected();
        Assert.Contains($"entries {last + 1} to 202 are missing", rejection, StringComparison.Ordinal);
        Assert.Contains($"create the file {_disk.Description}/{Acceptance}", rejection, StringComparison.Ordinal);
        Assert.Equal(rejection, Rejected());

        Accept();
        var machine = Live(["after"]);
        Assert.Equal([.. Commands(1, (int)last - 2), "after"], machine.Commands);
        Assert.Contains(_log.Lines, line => line.Text.Contains($"{last + 1} to 202", StringComparison.Ordinal));
        Assert.False(_disk.FileExists(Acceptance));
        Live([]);
    }

    [Fact]
    public void Server_that_lost_all_log_segments_starts_only_after_the_operator_accepts_and_writes_a_peers_file()
    {
        Live(Commands(1, 10));
        foreach (var name in _disk.List("raft/log"))
        {
            _disk.Delete($"raft/log/{name}");
        }

        Assert.Contains("entries 1 to 12 are missing", Rejected(), StringComparison.Ordinal);

        // The configuration is lost too, so there may be other servers, which this one would contradict.
        Accept();
        Assert.Contains("This server no longer knows whether", Rejected(), StringComparison.Ordinal);
        WritePeersFile();
        Assert.Equal(["after"], Live(["after"]).Commands);
        Live([]);
    }

    /// <summary>Bug: the error said that the log had no segment, although the damaged file was there.</summary>
    [Theory]
    [InlineData(true, "the log is missing")]
    [InlineData(false, "entries 1 to 12 are missing")]
    public void Start_error_names_the_only_segment_if_its_header_is_damaged(bool isMarkLost, string what)
    {
        Live(Commands(1, 10));
        Assert.Single(_disk.List("raft/log"));
        var segment = FirstSegment();
        for (var offset = 0; offset < 32; offset++)
        {
            _disk.Corrupt(segment, offset);
        }

        if (isMarkLost)
        {
            _disk.Delete("raft/durable");
        }

        var rejection = Rejected();
        Assert.Contains(what, rejection, StringComparison.Ordinal);
        Assert.Contains($"the header of {_disk.Description}/{segment} is damaged", rejection, StringComparison.Ordinal);
        Assert.DoesNotContain("no segment", rejection, StringComparison.Ordinal);
    }

    /// <summary>Bug: the errors were those of .NET's JSON reader, without the entry and the key.</summary>
    [Theory]
    [InlineData("""{"id": "one"}""", "the file must be a list of servers")]
    [InlineData("""["127.0.0.1:8300"]""", "entry 1 is not an object")]
    [InlineData("""[{"id": "one", "address": "a:1"}, {"address": "b:1"}]""", "entry 2 has no \"id\"")]
    [InlineData("""[{"id": "one", "adress": "a:1"}]""", "entry 1 has no \"address\"")]
    [InlineData("""[{"ID": "one", "Address": "a:1"}, {"ID": "two"}]""", "entry 2 has no \"address\"")]
    [InlineData("""[{"id": 1, "address": "a:1"}]""", "\"id\" of entry 1 must be a non-empty string")]
    [InlineData("""[{"id": "one", "address": ""}]""", "\"address\" of entry 1 must be a non-empty string")]
    [InlineData(
        """[{"id": "one", "address": "a:1", "non_voter": "no"}]""",
        "\"non_voter\" of entry 1 must be true or false"
    )]
    [InlineData("[{]", "invalid JSON: line 1, byte 3")]
    public void Error_of_a_wrong_peers_file_names_the_entry_and_the_key(string content, string fault)
    {
        _disk.CreateDirectory("raft");
        using (var file = _disk.OpenAppend("raft/peers.json"))
        {
            file.Append(Encoding.UTF8.GetBytes(content));
        }

        _world.Run(
            async () =>
            {
                await using var node = NewNode(new ListMachine());
                var rejection = await Assert.ThrowsAsync<StorageException>(() =>
                    node.StartAsync(CancellationToken.None).AsTask()
                );
                Assert.StartsWith(
                    $"recovery failed to parse {_disk.Description}/raft/peers.json: {fault}",
                    rejection.Message,
                    StringComparison.Ordinal
                );
            },
            TimeSpan.FromHours(1)
        );
    }

    [Fact]
    public void Start_fails_if_the_term_file_exists_but_the_log_and_the_durable_index_are_missing()
    {
        Live(Commands(1, 10));
        _disk.Delete("raft/durable");
        _disk.DeleteDirectory("raft/log");
        Assert.Contains("the log is missing", Rejected(), StringComparison.Ordinal);
    }

    /// <summary>614 entries were in the snapshot, and the 286 behind it were gone without a line in the log.</summary>
    [Fact]
    public void Start_fails_if_the_log_and_the_durable_index_after_a_snapshot_are_missing()
    {
        Live(Commands(1, 10), takeSnapshot: true);
        Live(["after"]);
        _disk.Delete("raft/durable");
        _disk.DeleteDirectory("raft/log");
        Assert.Contains("the log is missing", Rejected(), StringComparison.Ordinal);
        Accept();
        Assert.Equal([.. Commands(1, 10), "b"], Live(["b"]).Commands);
        Live([]);
    }

    /// <summary>
    /// The other servers have what is lost here. With the vote of a server whose log was cut, it would be lost there
    /// too.
    /// </summary>
    [Fact]
    public void Member_of_a_cluster_does_not_start_with_a_shortened_log_unless_no_other_server_is_left()
    {
        Live(Commands(1, 200), joining: new RaftServer(new ServerId("two"), "127.0.0.2:8300", Suffrage.NonVoter));
        _disk.Delete($"raft/log/{_disk.List("raft/log")[^1]}");
        Accept();
        var rejection = Rejected();
        Assert.Matches("start the other servers first. Then delete the directory .* and the file node-id", rejection);
        Assert.Contains("peers.json", rejection, StringComparison.Ordinal);
        Assert.Equal(rejection, Rejected());

        WritePeersFile();
        var left = Live([]).Commands.ToList();
        Assert.InRange(left.Count, 1, 199);
        Assert.Equal(Commands(1, left.Count), left);
        Live([]);
    }

    [Fact]
    public void Member_of_a_cluster_does_not_start_without_its_term()
    {
        Live(["a"], joining: new RaftServer(new ServerId("two"), "127.0.0.2:8300", Suffrage.NonVoter));
        _disk.Delete("raft/term");
        Accept();
        Assert.Contains("start the other servers first", Rejected(), StringComparison.Ordinal);
    }

    [Fact]
    public void Server_whose_disk_is_full_starts_with_its_state()
    {
        Live(["a"], takeSnapshot: true);
        _disk.Delete("raft/durable");
        _disk.Delete("raft/peers.info");
        _disk.BytesLeft = 0;
        var machine = new ListMachine();
        _world.Run(
            async () =>
            {
                await using var node = NewNode(machine);
                await node.StartAsync(CancellationToken.None);
            },
            TimeSpan.FromHours(1)
        );
        Assert.Equal(["a"], machine.Commands);
    }

    [Fact]
    public void Missing_term_file_fails_the_start_and_is_rebuilt_from_the_log_if_the_operator_accepts()
    {
        Live(["a"]);
        _disk.Delete("raft/term");
        Assert.Contains("the file term", Rejected(), StringComparison.Ordinal);
        Accept();
        Assert.Equal(["a", "b"], Live(["b"]).Commands);
        Live([]);
    }

    /// <summary>A corrupt entry in the middle is rejected; accepting cuts the log there.</summary>
    [Fact]
    public void Corrupt_entry_fails_the_start_and_the_log_is_truncated_if_the_operator_accepts()
    {
        Live(Commands(1, 10));
        _disk.Corrupt(FirstSegment(), (int)(ReadLength(FirstSegment()) / 2));
        Assert.Contains("is corrupt at offset", Rejected(), StringComparison.Ordinal);
        Accept();
        var commands = Live([]).Commands.ToList();
        Assert.InRange(commands.Count, 1, 9);
        Assert.Equal(Commands(1, commands.Count), commands);
    }

    /// <summary>Whatever byte is damaged, a snapshot that covers it is enough to start.</summary>
    [Fact]
    public void Damage_that_the_newest_snapshot_covers_is_skipped_with_a_warning()
    {
        Live(Commands(1, 8), takeSnapshot: true);
        var covered = (int)ReadLength(FirstSegment());
        Live(["after"]);
        for (var offset = 0; offset < covered; offset += 7)
        {
            if (offset is >= 28 and < 32)
            {
                continue; // The salt: without these four bytes no record of the segment is recognised.
            }

            _disk.Corrupt(FirstSegment(), offset);
            Assert.Equal([.. Commands(1, 8), "after"], Live([]).Commands);
            Assert.Contains(_log.Lines, line => line.Text.Contains("is corrupt at offset", StringComparison.Ordinal));
            _disk.Corrupt(FirstSegment(), offset);
        }
    }

    [Fact]
    public void Damaged_older_snapshot_and_stray_files_are_skipped_with_a_warning()
    {
        Live(["a"], takeSnapshot: true);
        Live(["b"], takeSnapshot: true);
        var older = _disk.List("raft/snapshots").Order(StringComparer.Ordinal).First();
        Resize($"raft/snapshots/{older}/meta.json", length => length / 2);
        _disk.OpenAppend("raft/snapshots/.DS_Store").Dispose();
        _disk.CreateDirectory("raft/snapshots/lost+found");

        Assert.Equal(["a", "b", "c"], Live(["c"]).Commands);
        foreach (var name in (string[])[older, ".DS_Store", "lost+found"])
        {
            Assert.Contains(_log.Lines, line => line.Text.Contains(name, StringComparison.Ordinal));
        }

        // The damaged one goes with the next snapshot, and what is not ours stays.
        Live(["d"], takeSnapshot: true);
        Assert.DoesNotContain(older, _disk.List("raft/snapshots"));
        Assert.Contains(".DS_Store", _disk.List("raft/snapshots"));
    }

    [Fact]
    public void Damaged_newest_snapshot_is_skipped_if_the_log_still_has_its_entries()
    {
        Live(["a", "b"], takeSnapshot: true);
        var newest = _disk.List("raft/snapshots")[^1];
        _disk.Corrupt($"raft/snapshots/{newest}/state.bin", 3);
        Assert.Equal(["a", "b", "c"], Live(["c"]).Commands);
    }

    /// <summary>
    /// Where the log does not reach back, the damaged snapshot is named: putting it back is the repair.
    /// </summary>
    [Fact]
    public void Damaged_newest_snapshot_fails_the_start_if_the_log_lacks_its_entries()
    {
        Live(Commands(1, 100), takeSnapshot: true);
        var newest = _disk.List("raft/snapshots")[^1];
        _disk.Delete(FirstSegment());
        Live([]);
        _disk.Corrupt($"raft/snapshots/{newest}/state.bin", 3);
        var rejection = Rejected();
        Assert.Contains("entries 1 to ", rejection, StringComparison.Ordinal);
        Assert.Contains($"{newest}/state.bin", rejection, StringComparison.Ordinal);
    }

    private static List<string> Commands(int from, int count) =>
        [.. Enumerable.Range(from, count).Select(n => $"command {n} {new string('x', n % 50)}")];

    /// <summary>Starts the server, lets it write, and stops it.</summary>
    private ListMachine Live(IEnumerable<string> commands, bool takeSnapshot = false, RaftServer? joining = null)
    {
        var machine = new ListMachine();
        _world.Run(
            async () =>
            {
                await using var node = NewNode(machine);
                using var stop = new CancellationTokenSource();
                await node.StartAsync(CancellationToken.None);
                var running = node.BootstrapAndRunAsync(stop.Token);
                while (!(await node.LeadershipChanges.ReadAsync(CancellationToken.None)).IsLeader)
                {
                    // The level says when.
                }

                if (joining is not null)
                {
                    Assert.Equal(ClusterChangeStatus.Done, await node.PutServerAsync(joining, CancellationToken.None));
                }

                foreach (var command in commands)
                {
                    var bytes = Encoding.UTF8.GetBytes(command);
                    Assert.True(
                        (await node.ProposeAsync(bytes, LogEntryType.Command, CancellationToken.None)).IsApplied
                    );
                }

                if (takeSnapshot)
                {
                    await node.TakeSnapshotAsync(CancellationToken.None);
                }

                // The durable index may be a second old.
                await Task.Delay(TimeSpan.FromSeconds(3), _world);
                stop.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
            },
            TimeSpan.FromHours(1)
        );
        return machine;
    }

    private string Rejected()
    {
        var rejection = "";
        _world.Run(
            async () =>
            {
                await using var node = NewNode(new ListMachine());
                var failure = await Assert.ThrowsAsync<StorageException>(() =>
                    node.StartAsync(CancellationToken.None).AsTask()
                );
                Assert.True(failure.IsCorrupt);
                rejection = failure.Message;
            },
            TimeSpan.FromHours(1)
        );
        return rejection;
    }

    private void Accept() => _disk.OpenAppend(Acceptance).Dispose();

    /// <summary>The operator says that this server is the only one that is left.</summary>
    private void WritePeersFile()
    {
        using var file = _disk.OpenAppend("raft/peers.json");
        file.Append("""[{"id": "one", "address": "127.0.0.1:8300"}]"""u8);
    }

    private string FirstSegment() => $"raft/log/{_disk.List("raft/log")[0]}";

    private long ReadLength(string path)
    {
        using var file = _disk.OpenRead(path);
        return file.Length;
    }

    private void Resize(string path, Func<long, long> length)
    {
        using var file = _disk.OpenAppend(path);
        file.Truncate(length(file.Length));
    }

    private RaftNode NewNode(ListMachine machine) =>
        new(
            new RaftOptions
            {
                LocalId = One,
                LocalAddress = "127.0.0.1:8300",
                SegmentBytes = 6000,
            },
            new RaftSeams
            {
                Disk = _disk,
                Machine = machine,
                Time = _world,
                Random = _world.Random,
                Threads = new SimLoops(_world),
                Loggers = _log,
            }
        );
}
