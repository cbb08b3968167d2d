using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus.Conversion;
using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Consensus.Snapshots;
using Praetor.Consensus.Tests.Log;
using Praetor.Foundation.Storage;
using Praetor.TestKit;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Consensus;
using Praetor.TestKit.Storage;
using Xunit;
using static Praetor.Consensus.Tests.Conversion.ConsulFiles;

namespace Praetor.Consensus.Tests.Conversion;

public sealed class ConsulConversionTests
{
    private static readonly LogEntry[] Entries = BuildEntries(1, 2, 3, 4, 5);

    /// <summary>
    /// Goal: no stop lets Consul run without its log, or costs Praetor an entry. Method: stop at each file operation,
    /// start Consul, stop the next attempt too, and then let Praetor finish.
    /// </summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Stop_at_any_file_operation_leaves_one_whole_store(bool isWal)
    {
        var store = BuildStore(isWal, Entries);
        foreach (var seed in TestSeeds.Range(0, 12))
        {
            var random = new Random(seed);
            var changes = 0;
            for (var wasStopped = true; wasStopped; changes++)
            {
                var disk = await CreateDiskAsync(store, random);
                wasStopped = await StopAfterAsync(disk, changes, losesPower: seed % 2 == 0);
                StartConsul(disk, store);
                await StopAfterAsync(disk, random.Next(15), losesPower: true);
                StartConsul(disk, store);

                await ConvertAsync(disk);
                disk.Crash();
                await AssertConvertedAsync(disk, store);
            }

            Assert.True(changes > 40, $"The conversion has only {changes} file operations.");
        }
    }

    /// <summary>
    /// Goal: a Consul that has opened its store and waits for the lock never runs beside Praetor. Method: stop at each
    /// file operation. The open file must be invalid, or have a name by which the next Praetor finds Consul's lock.
    /// </summary>
    [Theory]
    [InlineData(BoltPath)]
    [InlineData(WalMetaPath)]
    public async Task Consul_that_waits_for_the_lock_cannot_use_a_converted_store(string path)
    {
        var store = BuildStore(path != BoltPath, Entries);
        var wasStopped = true;
        for (var changes = 0; wasStopped; changes++)
        {
            var disk = await CreateDiskAsync(store, new Random(1), renamesAsWindows: false);
            using var waiting = disk.OpenRead(path);
            disk.ChangesUntilPowerFails = changes;
            wasStopped = await Record.ExceptionAsync(() => ConvertAsync(disk)) is not null;

            // Consul would turn an empty file into a new store.
            var length = waiting.Length;
            disk.Kill();
            Assert.True(length == 1 || (length == store[path].Length && disk.FileExists(path)), $"Stop {changes}");
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Store_that_is_put_back_after_a_failed_start_is_converted(bool isWal)
    {
        var store = BuildStore(isWal, Entries);
        var disk = await CreateDiskAsync(store, new Random(1));
        var path = isWal ? "raft/wal" : BoltPath;
        disk.Rename(path, "raft/saved");
        await Assert.ThrowsAsync<StorageException>(async () => await LogTesting.OpenAsync(disk));
        disk.Rename("raft/saved", path);

        await ConvertAsync(disk);

        await AssertConvertedAsync(disk, store);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task WAL_directory_stays_because_it_may_be_a_mount_point(bool isWal)
    {
        var store = BuildStore(isWal, Entries);
        var disk = await CreateDiskAsync(store, new Random(1));
        disk.CreateDirectory("raft/wal/lost+found");

        await ConvertAsync(disk);

        Assert.Equal(["lost+found"], disk.List("raft/wal"));
        await AssertConvertedAsync(disk, store);
    }

    [Fact]
    public async Task Store_is_kept_if_an_operator_has_deleted_the_files_of_a_committed_conversion()
    {
        var store = BuildStore(isWal: false, Entries);
        var disk = await CreateDiskAsync(store, new Random(1));
        var files = new ConversionFiles(disk, "raft");
        disk.CreateDirectory(files.Staging);
        await files.CommitAsync();
        disk.DeleteDirectory(files.Staging);

        await Assert.ThrowsAsync<StorageException>(() => ConvertAsync(disk));

        Assert.Equal(store[BoltPath], ReadAll(disk, BoltPath));
    }

    [Fact]
    public async Task Full_disk_leaves_the_store_to_Consul()
    {
        var store = BuildStore(isWal: false, Entries);
        var disk = await CreateDiskAsync(store, new Random(1));
        for (var room = 0; disk.FileExists(BoltPath); room += 20)
        {
            Assert.Equal(["raft.db", "snapshots"], disk.List("raft").Where(static it => it != "peers.info"));
            disk.BytesLeft = room;
            var failure = await Record.ExceptionAsync(() => ConvertAsync(disk));
            Assert.True(failure is null or StorageException { InnerException: StorageException }, failure?.ToString());
        }

        await AssertConvertedAsync(disk, store);
    }

    [Theory]
    [InlineData("raft/snapshots/2-2-0/state.bin", "does not match the size and checksum")]
    [InlineData("raft/snapshots/2-2-0/meta.json", "meta.json is missing, is damaged")]
    [InlineData("raft/snapshots/2-9-0/state.bin", "meta.json is missing, is damaged")]
    [InlineData("raft/peers.json", "requests a recovery")]
    [InlineData("raft/consul-backup/raft.db.1", "an earlier conversion")]
    [InlineData("raft/log/00000000000000000001.log", "move only raft.db and wal")]
    [InlineData("raft/term", "move only raft.db and wal")]
    [InlineData(BoltPath, "raft.db is damaged")]
    [InlineData(BoltPath, "Do not start Consul if a file is damaged")]
    public async Task Unusable_file_is_reported_before_any_write(string path, string error)
    {
        var store = BuildStore(isWal: false, Entries);
        store[path] = [1, 2, 3];
        await AssertRejectedAsync(await CreateDiskAsync(store, new Random(1)), error);
    }

    [Theory]
    [InlineData(BoltPath)]
    [InlineData(WalMetaPath)]
    public async Task Store_of_a_running_Consul_is_rejected(string path)
    {
        var disk = await CreateDiskAsync(BuildStore(path != BoltPath, Entries), new Random(1));
        using var consul = disk.Lock(path);
        await AssertRejectedAsync(disk, "locked");
    }

    [Fact]
    public async Task Single_server_with_another_ID_is_rejected()
    {
        var disk = await CreateDiskAsync(BuildStore(isWal: false, Entries), new Random(1));
        await AssertRejectedAsync(disk, "-node-id a", id: "b");
    }

    [Fact]
    public async Task BoltDB_takes_precedence_over_an_older_WAL()
    {
        var store = BuildStore(isWal: true, Entries[..3]);
        store[BoltPath] = BuildBolt(Entries);
        var disk = await CreateDiskAsync(store, new Random(1));
        await ConvertAsync(disk);
        await AssertConvertedAsync(disk, store);
    }

    private static async Task<SimDisk> CreateDiskAsync(
        Dictionary<string, byte[]> files,
        Random random,
        bool renamesAsWindows = true
    )
    {
        var disk = new SimDisk(random) { RenamesAsWindows = renamesAsWindows, KeepsReservedSpace = true };
        var peers = new ServerConfiguration([new RaftServer(new ServerId("a"), "host:8300", Suffrage.Voter)]);
        var mark = new SnapshotMark(new LogIndex(2), new Term(2), peers, new LogIndex(1));
        using var writer = new SnapshotStore(disk, "raft", 2).Create(mark, DateTimeOffset.UnixEpoch);
        using var state = new ListMachine().Snapshot();
        await state.WriteAsync(writer.State, CancellationToken.None);
        await writer.CompleteAsync();
        foreach (var (path, bytes) in files)
        {
            disk.CreateDirectory(path[..path.LastIndexOf('/')]);
            await ReplacedFile.WriteAsync(disk, path, bytes);
        }

        return disk;
    }

    private static async Task ConvertAsync(SimDisk disk, string id = "a")
    {
        var options = new RaftOptions
        {
            LocalId = new ServerId(id),
            LocalAddress = "host:8300",
            SegmentBytes = 140,
        };
        var logger = NullLogger<ConsulConversion>.Instance;
        var conversion = new ConsulConversion(disk, options, new ManualClock(), new Random(1), logger);
        await conversion.RunAsync(static () => new ListMachine(), CancellationToken.None);
    }

    private static async Task<bool> StopAfterAsync(SimDisk disk, int changes, bool losesPower)
    {
        disk.ChangesUntilPowerFails = changes;
        var failure = await Record.ExceptionAsync(() => ConvertAsync(disk));
        Assert.True(failure is null or { InnerException: PowerFailedException }, failure?.ToString());
        disk.Kill();
        if (losesPower)
        {
            disk.Crash();
        }

        return failure is not null;
    }

    /// <summary>Acts as Consul, which must exit or find its whole store.</summary>
    private static void StartConsul(SimDisk disk, Dictionary<string, byte[]> store)
    {
        if (disk.List("raft").Contains("raft.db") && !disk.FileExists(BoltPath))
        {
            return;
        }

        if (disk.FileExists("raft/peers.info") && disk.FileExists("raft/peers.json"))
        {
            // Consul opens or creates its store before it reads peers.json.
            Assert.Throws<StorageException>(() => PeersFile.Read(disk, "raft"));
            disk.OpenAppend(BoltPath).Dispose();
            return;
        }

        Assert.All(store, it => Assert.Equal(it.Value, ReadAll(disk, it.Key)));
        Assert.NotNull(new SnapshotStore(disk, "raft", 2).RequireNewest());
    }

    private static async Task AssertConvertedAsync(SimDisk disk, Dictionary<string, byte[]> store)
    {
        Assert.Equal(["raft"], disk.List(""));
        Assert.Equal(
            ["consul-backup", "durable", "log", "peers.info", "raft.db", "snapshots", "term"],
            disk.List("raft").Except(["lock", "wal"])
        );
        Assert.Empty(disk.List("raft/wal").Except(["lost+found"]));
        Assert.NotNull(new SnapshotStore(disk, "raft/consul-backup", 2).RequireNewest());
        foreach (var (path, bytes) in store)
        {
            var kept = path == BoltPath ? "raft.db.1" : $"wal.1/{Path.GetFileName(path)}";
            Assert.Equal(bytes, ReadAll(disk, $"raft/consul-backup/{kept}"));
        }

        using var open = await LogTesting.OpenAsync(disk);
        Assert.True(open.Recovered is { State: { Term.Value: 3, Vote.Value: not "a" }, Snapshot.Index.Value: 2 });
        Assert.Equal(Entries.Skip(2).Select(Describe), open.ReadAll().Select(Describe));

        static string Describe(LogEntry it) => $"{it.Index} {it.Term} {it.Type} {it.AppendedAt} {it.Text()}";
    }

    private static async Task AssertRejectedAsync(SimDisk disk, string error, string id = "a")
    {
        disk.ChangesUntilPowerFails = int.MaxValue;
        var failure = await Assert.ThrowsAsync<StorageException>(() => ConvertAsync(disk, id));
        Assert.Contains(error, failure.Message, StringComparison.Ordinal);
        Assert.Equal(int.MaxValue, disk.ChangesUntilPowerFails);
    }
}
