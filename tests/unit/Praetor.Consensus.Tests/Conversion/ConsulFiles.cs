using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using Praetor.Consensus.Log;
using Praetor.Consensus.Tests.Log;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Wire;
using static System.BitConverter;

namespace Praetor.Consensus.Tests.Conversion;

/// <summary>
/// Builds tiny stores in Consul's formats, so that tests can damage every byte. The server has voted in its term 3.
/// Praetor.Server.Tests reads the stores of a real Consul.
/// </summary>
internal static class ConsulFiles
{
    public const string BoltPath = "raft/raft.db";
    public const string WalMetaPath = "raft/wal/wal-meta.db";
    public const string SegmentPath = "raft/wal/00000000000000000001-0000000000000000.wal";
    private const int PageBytes = 1024;

    /// <summary>The log is a branch with two leaves.</summary>
    public static byte[] BuildBolt(params LogEntry[] entries)
    {
        var items = Array.ConvertAll(entries, it => (Key: EncodeBigEndian(it.Index.Value), Value: EncodeBolt(it)));
        byte[] branch =
        [
            .. GetBytes(3UL),
            1,
            0,
            2,
            0,
            .. GetBytes(0),
            .. GetBytes(32),
            .. GetBytes(8),
            .. GetBytes(4UL),
            .. GetBytes(24),
            .. GetBytes(8),
            .. GetBytes(5UL),
            .. items[0].Key,
            .. items[2].Key,
        ];
        var root = BuildLeaf(
            2,
            flags: 1,
            ([.. "conf"u8], BuildTerms(EncodeBigEndian(3))),
            ([.. "logs"u8], [3, .. new byte[15]])
        );
        return BuildFile(root, branch, BuildLeaf(4, flags: 0, items[..2]), BuildLeaf(5, flags: 0, items[2..]));
    }

    public static byte[] BuildWalMeta(int first = 1, int sizeLimit = 0)
    {
        var list =
            $$"""{"Segments":[{"ID":0,"BaseIndex":{{first}},"MinIndex":{{first}},"Codec":1,"SizeLimit":{{sizeLimit}},"SealTime":"0001-01-01T00:00:00Z"}]}""";
        byte[] bucket = [.. new byte[16], .. BuildLeaf(0, flags: 0, ([.. "m"u8], Encoding.UTF8.GetBytes(list)))];
        return BuildFile(
            BuildLeaf(2, flags: 1, ([.. "stable"u8], BuildTerms(GetBytes(3UL))), ([.. "wal-meta"u8], bucket))
        );
    }

    /// <summary>Each entry is a batch of its own.</summary>
    public static byte[] BuildSegment(params LogEntry[] entries)
    {
        List<byte> file = [.. GetBytes(0x58EB6B0DUL), .. GetBytes(1UL), .. GetBytes(0UL), .. GetBytes(1UL)];
        var start = 0;
        foreach (var entry in entries)
        {
            byte[] head = [(byte)entry.Index.Value, (byte)entry.Term.Value, (byte)entry.Type, (byte)entry.Data.Length];
            byte[] payload = [.. head, .. entry.Data.Span, 0, .. new byte[GoTime.Size]];
            entry.AppendedAt.WriteTo(payload.AsSpan(^GoTime.Size..));
            file.AddRange([.. GetBytes(1), .. GetBytes(payload.Length), .. payload, .. new byte[-payload.Length & 7]]);
            file.AddRange([.. GetBytes(3), .. GetBytes(Checksum.Compute([.. file[start..]]))]);
            start = file.Count;
        }

        return [.. file];
    }

    public static Dictionary<string, byte[]> BuildStore(bool isWal, params LogEntry[] entries) =>
        isWal
            ? new() { [WalMetaPath] = BuildWalMeta(), [SegmentPath] = BuildSegment(entries) }
            : new() { [BoltPath] = BuildBolt(entries) };

    public static LogEntry[] BuildEntries(params ulong[] indexes) =>
        Array.ConvertAll(indexes, static it => LogTesting.Entry(it, term: 2));

    public static byte[] ReadAll(IDisk disk, string path)
    {
        using var file = disk.OpenRead(path);
        var bytes = new byte[file.Length];
        return bytes[..file.ReadAt(0, bytes)];
    }

    private static byte[] EncodeBolt(LogEntry entry)
    {
        var output = new ArrayBufferWriter<byte>();
        LogEntryCodec.Write(entry, new MsgPackWriter(output));
        return output.WrittenSpan.ToArray();
    }

    private static byte[] EncodeBigEndian(ulong value) => GetBytes(BinaryPrimitives.ReverseEndianness(value));

    private static byte[] BuildTerms(byte[] term) =>
        [.. new byte[16], .. BuildLeaf(0, flags: 0, ([.. "CurrentTerm"u8], term), ([.. "LastVoteTerm"u8], term))];

    private static byte[] BuildLeaf(ulong number, int flags, params (byte[] Key, byte[] Value)[] items)
    {
        List<byte> page = [.. GetBytes(number), 2, 0, (byte)items.Length, 0, .. GetBytes(0)];
        var distance = 16 * items.Length;
        foreach (var (key, value) in items)
        {
            page.AddRange([
                .. GetBytes(flags),
                .. GetBytes(distance),
                .. GetBytes(key.Length),
                .. GetBytes(value.Length),
            ]);
            distance += key.Length + value.Length - 16;
        }

        return [.. page, .. items.SelectMany(static it => it.Key.Concat(it.Value))];
    }

    private static byte[] BuildFile(params byte[][] pages)
    {
        byte[] fields = [.. GetBytes(0xED0CDAED), .. GetBytes(2), .. GetBytes((long)PageBytes), 2, .. new byte[39]];
        var hash = fields.Aggregate(0xCBF29CE484222325, static (sum, it) => unchecked((sum ^ it) * 0x100000001B3));
        byte[] meta = [.. new byte[16], .. fields, .. GetBytes(hash)];
        return
        [
            .. pages.Prepend(meta).Prepend(meta).SelectMany(static it => it.Concat(new byte[PageBytes - it.Length])),
        ];
    }
}
