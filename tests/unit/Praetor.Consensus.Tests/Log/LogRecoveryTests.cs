using System.Buffers;
using System.Runtime.CompilerServices;
using CsCheck;
using Praetor.Consensus.Core;
using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;
using Praetor.TestKit.Fuzzing;
using Praetor.TestKit.Storage;
using Xunit;
using static Praetor.Consensus.Tests.Log.LogTesting;

namespace Praetor.Consensus.Tests.Log;

/// <summary>What a crash may have done is mended; what no crash can have done is rejected.</summary>
public sealed class LogRecoveryTests
{
    private const string First = "raft/log/00000000000000000001.log";
    private const int RecordBytes = LogRecord.HeadBytes + 4;

    /// <summary>
    /// Raft seed 86. The first message that a new server got was its leader's snapshot, which is stored before the core
    /// sees its term. After a crash in between, the server took the missing term for lost data and did not start.
    /// </summary>
    [Fact]
    public async Task New_server_that_has_stored_nothing_but_a_snapshot_starts_again()
    {
        var disk = new MemoryDisk();
        var options = new RaftDiskOptions
        {
            DirectoryPath = DirectoryPath,
            SegmentBytes = 1 << 20,
            SnapshotsRetained = 2,
            Salt = 0x5a17,
        };
        var raftPeers = new ServerConfiguration([new(new ServerId("a"), "a:8300", Suffrage.Voter)]);
        var mark = new SnapshotMark(new LogIndex(252), new Term(3), raftPeers, new LogIndex(1));
        using (var first = await RaftDisk.OpenAsync(disk, options))
        {
            using var writer = first.Snapshots.Create(mark, DateTimeOffset.UnixEpoch);
            await writer.CompleteAsync();
        }

        using var second = await RaftDisk.OpenAsync(disk, options);
        Assert.Equal(mark.Index, second.Recovered.Tail.Last);
    }

    [Fact]
    public async Task A_tail_torn_at_any_byte_is_cut_after_the_last_good_record()
    {
        for (var torn = 1; torn < RecordBytes; torn++)
        {
            var disk = await WrittenAsync(segmentBytes: 1 << 20, entries: 5);
            var rest = new byte[RecordBytes - torn];
            using (var file = disk.OpenAppend(First))
            {
                file.Truncate(file.Length - torn);
                file.ReadAt(file.Length - rest.Length, rest);
                file.Append(new byte[torn % 2 * 100]); // Reserved space, every other time.
            }

            using (var open = await OpenAsync(disk, 1 << 20))
            {
                Assert.Equal(new LogIndex(4), open.Recovered.Tail.Last);
                Assert.Equal(
                    new CutTail(First, LogSegment.HeadBytes + 4 * RecordBytes, rest.AsSpan().TrimEnd((byte)0).Length),
                    open.Torn
                );
                await open.AppendAsync(Entry(5, data: "new!"));
            }

            using var again = await OpenAsync(disk, 1 << 20);
            Assert.Equal("new!", again.ReadAll()[^1].Text());
            Assert.Null(again.Torn);
        }
    }

    [Fact]
    public async Task Log_is_truncated_at_a_hole_in_an_unacknowledged_write()
    {
        // One write of three records, of which the middle did not reach the disk.
        var disk = new SimDisk(new Random(1));
        using (var open = await OpenAsync(disk, 1 << 20))
        {
            await open.AppendAsync(Entry(1));
            await open.AppendAsync(Entry(2), Entry(3), Entry(4));
        }

        disk.Corrupt(First, LogSegment.HeadBytes + 2 * RecordBytes + 20);
        using var again = await OpenAsync(disk, 1 << 20);
        Assert.Equal(new LogIndex(2), again.Recovered.Tail.Last);
    }

    [Fact]
    public async Task Corruption_of_any_byte_inside_the_log_is_reported_with_file_and_offset() =>
        await Gen.Int[LogSegment.HeadBytes, LogSegment.HeadBytes + 8 * RecordBytes - 1]
            .SampleAsync(
                async offset =>
                {
                    var disk = await WrittenAsync(segmentBytes: 1 << 20, entries: 10);
                    disk.Corrupt(First, offset);
                    var failure = await Assert.ThrowsAsync<StorageException>(() => OpenAsync(disk, 1 << 20).AsTask());
                    var record = LogSegment.HeadBytes + (offset - LogSegment.HeadBytes) / RecordBytes * RecordBytes;
                    Assert.True(failure.IsCorrupt);
                    Assert.Contains(
                        $"{First} is corrupt at offset {record}:",
                        failure.Message,
                        StringComparison.Ordinal
                    );
                },
                iter: 200
            );

    [Fact]
    public async Task Damage_in_a_segment_that_is_not_the_last_is_rejected()
    {
        var disk = await WrittenAsync(segmentBytes: 300, entries: 20);
        using (var file = disk.OpenAppend(First))
        {
            file.Truncate(file.Length - 1);
        }

        var failure = await Assert.ThrowsAsync<StorageException>(() => OpenAsync(disk, 300).AsTask());
        Assert.Contains(First, failure.Message, StringComparison.Ordinal);
        Assert.Contains("the log continues with entry", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Damaged_segment_header_loses_no_acknowledged_entries()
    {
        var disk = await WrittenAsync(segmentBytes: 1 << 20, entries: 3);
        disk.Corrupt(First, 10);
        using var open = await OpenAsync(disk, 1 << 20);
        Assert.Equal(3, open.ReadAll().Count);
        Assert.Contains($"{First} is corrupt at offset 0", Assert.Single(open.Skipped), StringComparison.Ordinal);
    }

    /// <summary>
    /// A value held the bytes of a record that claims to have been written after everything before it was
    /// durable. Its write was torn, and the server failed to start, for good.
    /// </summary>
    [Fact]
    public async Task A_value_that_holds_log_records_does_not_make_a_torn_write_corrupt()
    {
        var disk = await WrittenAsync(segmentBytes: 1 << 20, entries: 3);
        var value = new ArrayBufferWriter<byte>();
        for (var offset = 0; offset < 2000; offset += 500)
        {
            // As a client can forge it, who knows the format and not the salt.
            LogRecord.Write(Entry(5), new RecordPlace(0, offset), synced: 1 << 20, value);
        }

        // And as in a key of a client that stores a copy of the log.
        using (var file = disk.OpenRead(First))
        {
            var copy = new byte[file.Length];
            file.ReadAt(0, copy);
            value.Write(copy);
        }

        using (var open = await OpenAsync(disk, 1 << 20))
        {
            await open.AppendAsync(Entry(4) with { Data = value.WrittenMemory });
        }

        for (var torn = 0; torn < value.WrittenCount; torn++)
        {
            using (var file = disk.OpenAppend(First))
            {
                file.Truncate(file.Length - 1);
            }

            // Read only: the next round tears the same write further.
            var found = SegmentRecovery.Read(disk, "raft/log");
            Assert.Equal(new LogIndex(3), found.Last);
            Assert.Empty(found.Gaps);
            Assert.NotNull(found.Torn);
        }
    }

    [Fact]
    public async Task Segment_with_a_torn_head_is_removed_at_recovery()
    {
        var disk = await WrittenAsync(segmentBytes: 1 << 20, entries: 3);
        using (var file = disk.OpenAppend("raft/log/00000000000000000004.log"))
        {
            file.Append("PRAETL"u8);
        }

        using var open = await OpenAsync(disk, 1 << 20);
        Assert.Equal(new LogIndex(3), open.Recovered.Tail.Last);
        Assert.Equal(new CutTail("raft/log/00000000000000000004.log", 0, 6), open.Torn);
        Assert.Single(disk.List("raft/log"));
    }

    /// <summary>
    /// Disk seed 6. A killed process had written and not synced; its successor read that back, counted it as durable
    /// and acknowledged it. A power failure then took it away.
    /// </summary>
    [Fact]
    public async Task Recovery_syncs_the_data_that_a_killed_process_left_unsynced()
    {
        for (var seed = 0; seed < 50; seed++)
        {
            var disk = new SimDisk(new Random(seed));
            using (var open = await OpenAsync(disk, 1 << 20))
            {
                await open.AppendAsync(Entry(1));
                disk.FailsSyncs = true;
                await Assert.ThrowsAsync<StorageException>(() => open.AppendAsync(Entry(2)).AsTask());
            }

            disk.FailsSyncs = false;
            disk.Kill();
            LogIndex counted;
            using (var open = await OpenAsync(disk, 1 << 20))
            {
                counted = open.Recovered.Tail.Durable;
            }

            disk.Crash();
            using var again = await OpenAsync(disk, 1 << 20);
            Assert.Equal(new LogIndex(2), counted);
            Assert.Equal(counted, again.Recovered.Tail.Last);
        }
    }

    [Fact]
    [FuzzTarget(typeof(LogRecord))]
    public void Damaged_record_is_rejected_or_read_unchanged()
    {
        var output = new ArrayBufferWriter<byte>();
        var place = new RecordPlace(0x5a17, 32);
        LogRecord.Write(Entry(7, extensions: "ext"), place, synced: 100, output);
        var good = output.WrittenSpan.ToArray();
        DecoderFuzz.Run(
            [good, [.. good, .. good]],
            bytes =>
            {
                var entry = LogRecord.TryRead(bytes, place, out var size, out var synced);
                Assert.True(entry is null || (good.Length, 100L, 7UL) == (size, synced, entry.Index.Value));
                return entry is not null;
            }
        );
    }

    [Fact]
    [FuzzTarget(typeof(LogSegment))]
    public void Damaged_segment_head_is_rejected_or_read_unchanged() =>
        DecoderFuzz.Run(
            [new LogSegment("path", new LogIndex(7), new Term(3), salt: 0x5a17).Head()],
            static bytes =>
            {
                var term = LogSegment.TryReadHead(bytes, new LogIndex(7));
                Assert.True(term is null || term == new Term(3));
                return term is not null;
            }
        );

    [Fact]
    [FuzzTarget(typeof(HardStateFile))]
    public async Task Damaged_term_file_is_rejected_or_read_unchanged()
    {
        var disk = new MemoryDisk();
        disk.CreateDirectory(DirectoryPath);
        var state = new HardState(new Term(3), new ServerId("s2"));
        await HardStateFile.WriteAsync(disk, DirectoryPath, state);
        FuzzFile(
            disk,
            "term",
            () =>
            {
                var read = HardStateFile.Read(disk, DirectoryPath);
                Assert.True(read is null || read == state);
                return read is not null;
            }
        );
    }

    /// <summary>Bug: the server forgot the earlier segments' configuration, and then elected itself.</summary>
    [Fact]
    public async Task Damaged_header_of_a_later_segment_keeps_the_entries_before_it()
    {
        var disk = await WrittenAsync(segmentBytes: 400, entries: 30);
        disk.Corrupt($"raft/log/{disk.List("raft/log")[1]}", 0);

        using var open = await OpenAsync(disk);

        Assert.Equal((default, new LogIndex(30)), (open.Recovered.Tail.Previous, open.Recovered.Tail.Last));
        Assert.Single(open.Skipped);
    }

    [Fact]
    [FuzzTarget(typeof(DurableIndexFile))]
    public async Task Damaged_durable_index_is_rejected_or_read_unchanged()
    {
        var disk = new MemoryDisk();
        disk.CreateDirectory(DirectoryPath);
        var mark = new DurableIndexFile(disk, DirectoryPath);
        mark.Reached(new LogIndex(7));
        await mark.SaveAsync();
        FuzzFile(
            disk,
            "durable",
            () =>
            {
                var read = new DurableIndexFile(disk, DirectoryPath).Read();
                Assert.True(read is null || read == new LogIndex(7));
                return read is not null;
            }
        );
    }

    private static void FuzzFile(MemoryDisk disk, string name, Func<bool> read, [CallerMemberName] string test = "")
    {
        using var file = disk.OpenAppend($"{DirectoryPath}/{name}");
        var good = new byte[file.Length];
        file.ReadAt(0, good);
        DecoderFuzz.Run(
            [good],
            bytes =>
            {
                file.Truncate(0);
                file.Append(bytes);
                return read();
            },
            // The usual 64 KiB, and as much for the block that the memory disk allocates for the append above.
            bytesAllowed: 128 * 1024,
            test: test
        );
    }

    private static ValueTask<RaftDisk> ReopenAsync(IDisk disk, RaftDisk open)
    {
        open.Dispose();
        return OpenAsync(disk, 1 << 20);
    }

    private static async Task<SimDisk> WrittenAsync(int segmentBytes, int entries)
    {
        var disk = new SimDisk(new Random(1));
        using var open = await OpenAsync(disk, segmentBytes);
        for (var n = 1; n <= entries; n++)
        {
            await open.AppendAsync(Entry((ulong)n));
        }

        return disk;
    }
}
