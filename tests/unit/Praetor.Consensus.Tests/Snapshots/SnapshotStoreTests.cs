using System.Text;
using System.Text.Json;
using Praetor.Consensus.Core;
using Praetor.Consensus.Snapshots;
using Praetor.Consensus.Tests.Captures;
using Praetor.TestKit;
using Praetor.TestKit.Fuzzing;
using Praetor.TestKit.Storage;
using Xunit;

namespace Praetor.Consensus.Tests.Snapshots;

public sealed class SnapshotStoreTests
{
    private readonly SimDisk _disk = new(new Random(1));

    [Fact]
    public void The_meta_of_a_real_snapshot_on_disk_is_read_and_written_to_the_same_bytes()
    {
        var bytes = Capture.Bytes("disk-meta.json");
        var meta = SnapshotMeta.FromJson(bytes);
        Assert.Equal((298UL, 2UL, 756_269L), (meta.Index.Value, meta.Term.Value, meta.Size));
        Assert.Equal(0xf8ec5db3491aae04UL, meta.Checksum);
        Assert.Equal(Encoding.UTF8.GetString(bytes).TrimEnd(), Encoding.UTF8.GetString(meta.ToJson()).TrimEnd());
    }

    [Fact]
    public void Checksum_matches_CRC64_ECMA_in_Go()
    {
        // The check value of CRC-64/XZ, which is the same.
        var checksum = new Crc64();
        checksum.Append("12345"u8);
        checksum.Append("6789"u8);
        Assert.Equal(0x995dc9bbdf1939faUL, checksum.Value);
    }

    [Fact]
    public void Checksum_is_the_same_for_blocks_and_for_single_bytes()
    {
        var (random, inBlocks, inBytes) = (new Random(1), new Crc64(), new Crc64());
        for (var length = 0; length < 200; length++)
        {
            var bytes = new byte[length];
            random.NextBytes(bytes);
            inBlocks.Append(bytes);
            Array.ForEach(bytes, single => inBytes.Append([single]));
            Assert.Equal(inBytes.Value, inBlocks.Value);
        }
    }

    [Fact]
    public async Task A_snapshot_is_listed_opened_and_verified()
    {
        var store = NewStore();
        var meta = await TakeAsync(store, 7, "the state");
        Assert.Equal("3-7-0", meta.Id);
        Assert.Equal(meta, Assert.Single(store.List()));
        Assert.Equal(meta, store.FindNewest([]));
        using var state = new StreamReader(store.Open(meta));
        Assert.Equal("the state", await state.ReadToEndAsync());
        Assert.Equal(["meta.json", "state.bin"], _disk.List("raft/snapshots/3-7-0"));
    }

    /// <summary>
    /// Bug: two archives that were restored in the same millisecond were written to one directory. The leader ended,
    /// and did not start again.
    /// </summary>
    [Fact]
    public async Task Snapshots_that_begin_at_the_same_time_do_not_share_a_file()
    {
        var store = NewStore();
        using var first = store.Create(SnapshotMark.None, DateTimeOffset.UnixEpoch);
        first.State.Write("first"u8);
        using (var second = store.Create(SnapshotMark.None, DateTimeOffset.UnixEpoch))
        {
            second.State.Write("second"u8);
        }

        var meta = await first.StageAsync(Mark(7), DateTimeOffset.UnixEpoch);
        first.Publish();
        using var state = new StreamReader(store.Open(meta));
        Assert.Equal("first", await state.ReadToEndAsync());
    }

    [Fact]
    public void A_snapshot_that_was_broken_off_is_never_listed()
    {
        var store = NewStore();
        using (var writer = store.Create(Mark(7), DateTimeOffset.UnixEpoch))
        {
            writer.State.Write("half"u8);
            Assert.Empty(store.List());
        }

        Assert.Empty(_disk.List("raft/snapshots"));
    }

    [Fact]
    public async Task A_damaged_state_is_found()
    {
        var store = NewStore();
        var meta = await TakeAsync(store, 7, "the state");
        _disk.Corrupt("raft/snapshots/3-7-0/state.bin", 3);
        var skipped = new List<string>();
        Assert.Null(store.FindNewest(skipped));
        Assert.Contains($"{meta.Id}/state.bin", Assert.Single(skipped), StringComparison.Ordinal);
        Assert.Empty(store.List());
    }

    [Fact]
    public async Task Store_keeps_only_the_newest_snapshots_and_lists_the_newest_first()
    {
        var store = NewStore();
        foreach (var index in (ulong[])[7, 9, 8, 20])
        {
            await TakeAsync(store, index, "state");
        }

        Assert.Equal([20UL, 9UL], store.List().Select(meta => meta.Index.Value));
    }

    /// <summary>Goal: whatever a power failure interrupts, the newest complete snapshot is there and whole.</summary>
    [Fact]
    public async Task A_power_failure_at_any_change_leaves_a_whole_snapshot()
    {
        foreach (var seed in TestSeeds.Range(0, 300))
        {
            var disk = new SimDisk(new Random(seed));
            var store = new SnapshotStore(disk, "raft", retained: 1);
            store.Prepare();
            await TakeAsync(store, 1, "first");
            disk.ChangesUntilPowerFails = seed % 25;
            try
            {
                await TakeAsync(store, 2, "second");
            }
            catch (PowerFailedException)
            {
                // That is the test.
            }

            disk.Crash();
            store.Prepare();
            var skipped = new List<string>();
            Assert.InRange(store.FindNewest(skipped)?.Index.Value ?? 0, 1UL, 2UL);
            Assert.Empty(skipped);
        }
    }

    [Fact]
    public async Task On_Windows_an_old_snapshot_stays_while_it_is_read_and_new_ones_are_completed()
    {
        var store = new SnapshotStore(new SimDisk(new Random(1)) { RenamesAsWindows = true }, "raft", retained: 1);
        store.Prepare();
        using (store.Open(await TakeAsync(store, 1, "first")))
        {
            await TakeAsync(store, 2, "second");
            Assert.Equal(2, store.List().Count);
        }

        var third = await TakeAsync(store, 3, "third");
        Assert.Equal(third, Assert.Single(store.List()));
    }

    [Fact]
    [FuzzTarget(typeof(SnapshotMeta))]
    public void Broken_meta_is_read_or_rejected() =>
        DecoderFuzz.Run<JsonException>(
            [Capture.Bytes("disk-meta.json")],
            static bytes => Assert.NotNull(SnapshotMeta.FromJson(bytes))
        );

    private static SnapshotMark Mark(ulong index) =>
        new(new LogIndex(index), new Term(3), ServerConfiguration.Empty, default);

    private static async Task<SnapshotMeta> TakeAsync(SnapshotStore store, ulong index, string state)
    {
        using var writer = store.Create(Mark(index), DateTimeOffset.UnixEpoch);
        writer.State.Write(Encoding.UTF8.GetBytes(state));
        return await writer.CompleteAsync();
    }

    private SnapshotStore NewStore()
    {
        var store = new SnapshotStore(_disk, "raft", retained: 2);
        store.Prepare();
        return store;
    }
}
