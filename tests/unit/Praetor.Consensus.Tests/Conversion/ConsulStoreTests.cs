using Praetor.Consensus.Conversion;
using Praetor.Consensus.Core;
using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Wire;
using Praetor.TestKit.Fuzzing;
using Xunit;
using static Praetor.Consensus.Tests.Conversion.ConsulFiles;

namespace Praetor.Consensus.Tests.Conversion;

public sealed class ConsulStoreTests
{
    private static readonly LogEntry[] Entries = BuildEntries(1, 2, 3, 4, 5);
    private static readonly SnapshotMark Snapshot = new(
        new LogIndex(2),
        new Term(2),
        ServerConfiguration.Empty,
        default
    );

    [Theory]
    [InlineData(BoltPath)]
    [InlineData(WalMetaPath)]
    [InlineData(SegmentPath)]
    [FuzzTarget(typeof(ConsulStore))]
    public void Broken_store_is_rejected_or_has_no_gap_after_its_snapshot(string path)
    {
        var isWal = path != BoltPath;
        var files = BuildStore(isWal, Entries);
        DecoderFuzz.Run(
            [files[path], BuildStore(isWal, BuildEntries(1, 2, 3, 5, 6))[path]],
            bytes =>
            {
                files[path] = bytes;
                var read = TryRead(files);
                Assert.All(read ?? [], static (entry, at) => Assert.Equal(3 + (ulong)at, entry.Index.Value));
                return read is not null;
            },
            bytesAllowed: 1 << 20
        );
    }

    /// <summary>Damage in the last batch of a WAL looks like a torn write, so that batch may be dropped.</summary>
    [Theory]
    [InlineData(BoltPath)]
    [InlineData(SegmentPath)]
    public void No_flipped_bit_shortens_the_log_unnoticed(string path)
    {
        var files = BuildStore(path != BoltPath, Entries);
        var bytes = files[path];
        var end = path == BoltPath ? bytes.Length : BuildSegment(Entries[..^1]).Length;

        // Skip the unused space at the end of each page.
        foreach (
            var bit in Enumerable
                .Range(0, end * 8)
                .Where(it => bytes.AsSpan(Math.Max(0, (it / 8) - 15), 16).ContainsAnyExcept((byte)0))
        )
        {
            bytes[bit / 8] ^= (byte)(1 << (bit % 8));
            Assert.True(TryRead(files) is null or { Count: 3 }, $"Bit {bit} has cost an entry.");
            bytes[bit / 8] ^= (byte)(1 << (bit % 8));
        }
    }

    [Fact]
    public void Torn_last_batch_is_dropped()
    {
        var files = BuildStore(isWal: true, Entries);
        var whole = files[SegmentPath];
        for (var length = BuildSegment(Entries[..^1]).Length; length < whole.Length; length++)
        {
            files[SegmentPath] = whole[..length];
            Assert.Equal(2, TryRead(files)?.Count);
        }
    }

    /// <summary>A segment that Consul could not preallocate ends with a batch, so that length is no sign of damage.</summary>
    [Fact]
    public void Segment_that_is_cut_inside_a_batch_below_its_preallocated_size_is_rejected()
    {
        var files = BuildStore(isWal: true, Entries);
        var whole = files[SegmentPath];
        files[WalMetaPath] = BuildWalMeta(sizeLimit: 1024);
        int[] ends = [0, .. Enumerable.Range(1, 5).Select(static it => BuildSegment(Entries[..it]).Length)];
        for (var length = 0; length <= whole.Length; length++)
        {
            files[SegmentPath] = whole[..length];
            Assert.True(TryRead(files) is not null == ends.Contains(length), $"The segment has {length} bytes.");
        }

        files[SegmentPath] = [.. whole, .. new byte[64]];
        Assert.Equal(3, TryRead(files)?.Count);
        files[SegmentPath] = [.. whole[..^8], .. new byte[1024 - whole.Length + 8]];
        Assert.Equal(2, TryRead(files)?.Count);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Log_that_contradicts_Raft_is_rejected(bool isWal)
    {
        LogEntry[][] logs =
        [
            BuildEntries(1, 2, 4),
            BuildEntries(1, 2, 3, 5),
            [.. Entries[..2], Entries[2] with { Term = new Term(1) }],
            [.. Entries[..2], Entries[2] with { Term = new Term(4) }],
            [.. Entries[..2], Entries[2] with { Type = (LogEntryType)2 }],
        ];
        Assert.All(logs, log => Assert.Null(TryRead(BuildStore(isWal, log))));
    }

    [Theory]
    [InlineData(3, 0)]
    [InlineData(4, null)]
    public void Empty_WAL_must_continue_its_snapshot(int first, int? entries) =>
        Assert.Equal(entries, TryRead(new() { [WalMetaPath] = BuildWalMeta(first) })?.Count);

    private static List<LogEntry>? TryRead(Dictionary<string, byte[]> files)
    {
        var disk = new MemoryDisk();
        disk.CreateDirectory("raft/wal");
        foreach (var (path, bytes) in files)
        {
            using var written = disk.OpenAppend(path);
            written.Append(bytes);
        }

        try
        {
            using var file = disk.OpenRead(new ConversionFiles(disk, "raft").StorePath);
            return [.. new ConsulStore(disk, file).ReadAfter(Snapshot)];
        }
        catch (Exception rejection) when (rejection is InvalidDataException or WireFormatException or StorageException)
        {
            return null;
        }
    }
}
