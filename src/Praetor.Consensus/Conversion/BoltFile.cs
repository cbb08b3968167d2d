using System.Text;
using Praetor.Foundation.Storage;
using static System.Buffers.Binary.BinaryPrimitives;

namespace Praetor.Consensus.Conversion;

/// <summary>
/// Reads the buckets of a BoltDB file without holding the file in memory. Only the meta pages have a checksum, so the
/// reader checks the structure of every other page. docs/internals/conversion.md describes the format.
/// </summary>
internal sealed class BoltFile
{
    private const int HeaderBytes = 16;
    private const int ElementBytes = 16;
    private const int Branch = 1;
    private const int Leaf = 2;

    // A branch has at least two children, so only a cycle reaches this depth.
    private const int DepthMax = 40;

    private readonly IDiskFile _file;
    private readonly Meta _meta;

    public BoltFile(IDiskFile file)
    {
        _file = file;

        // Consul accepts one valid meta page. But the other page may have described an acknowledged transaction.
        var first = ReadMeta(0);
        var second = ReadMeta(first.PageBytes);
        _meta = first.Transaction > second.Transaction ? first : second;
    }

    /// <summary>Lists a bucket in the order of its keys.</summary>
    public IEnumerable<Item> ListBucket(string name)
    {
        var buckets = CheckOrder(ListPage(_meta.Root, depth: 0)).ToList();
        var bucket = buckets.Find(it => it.IsBucket && it.Name == name);
        _file.Require(bucket is { Length: >= 16 }, $"the bucket {name} is missing", 0);
        var top = ReadUInt64LittleEndian(_file.ReadExactly(bucket.Offset, 8));
        return CheckOrder(
            top == 0 ? ListNode(bucket.Offset + 16, bucket.Offset + bucket.Length, depth: 0) : ListPage(top, depth: 0)
        );
    }

    public byte[] ReadValue(Item item)
    {
        _file.Require(!item.IsBucket, "a bucket is in the place of a value", item.Offset);
        return _file.ReadExactly(item.Offset, item.Length);
    }

    private Meta ReadMeta(long offset)
    {
        ReadOnlySpan<byte> page = _file.ReadExactly(offset, 80);
        var hash = 0xCBF29CE484222325; // FNV-1a.
        foreach (var single in page[16..72])
        {
            hash = unchecked((hash ^ single) * 0x100000001B3);
        }

        var pageBytes = ReadUInt32LittleEndian(page[24..]);
        var isValid =
            ReadUInt32LittleEndian(page[16..]) == 0xED0CDAED
            && ReadUInt32LittleEndian(page[20..]) == 2
            && ReadUInt64LittleEndian(page[72..]) == hash
            && pageBytes is >= 1024 and <= 1 << 20;
        _file.Require(isValid, "a meta page is invalid", offset);
        return new Meta(ReadUInt64LittleEndian(page[64..]), pageBytes, ReadUInt64LittleEndian(page[32..]));
    }

    /// <summary>This check also finds a page that two branches share.</summary>
    private IEnumerable<Item> CheckOrder(IEnumerable<Item> items)
    {
        byte[] previous = [];
        foreach (var item in items)
        {
            _file.Require(item.Key.AsSpan().SequenceCompareTo(previous) > 0, "a key is out of order", item.Offset);
            previous = item.Key;
            yield return item;
        }
    }

    private IEnumerable<Item> ListPage(ulong number, int depth)
    {
        _file.Require(number < (ulong)(_file.Length / _meta.PageBytes), "a page is missing", _file.Length);
        var start = (long)number * _meta.PageBytes;
        var header = _file.ReadExactly(start, HeaderBytes);
        _file.Require(ReadUInt64LittleEndian(header) == number, "a page has the wrong number", start);
        _file.Require(depth < DepthMax, "the pages form a cycle", start);
        var pages = 1L + ReadUInt32LittleEndian(header.AsSpan(12));
        return ListNode(start, start + (pages * _meta.PageBytes), depth);
    }

    private IEnumerable<Item> ListNode(long start, long end, int depth)
    {
        var header = _file.ReadExactly(start, HeaderBytes);
        int type = ReadUInt16LittleEndian(header.AsSpan(8));
        int count = ReadUInt16LittleEndian(header.AsSpan(10));
        _file.Require(type is Branch or Leaf, "a page has the wrong type", start);
        _file.Require(count > 0 || (type == Leaf && depth == 0), "a page is empty", start);
        var elements = _file.ReadExactly(start + HeaderBytes, count * ElementBytes);

        // The keys and values follow the elements without gaps. A damaged count would otherwise hide the last entries.
        var next = start + HeaderBytes + elements.Length;
        for (var at = 0; at < elements.Length; at += ElementBytes)
        {
            var fields = type == Leaf ? at + 4 : at;
            var keyOffset = start + HeaderBytes + at + ReadUInt32LittleEndian(elements.AsSpan(fields));
            var keyBytes = ReadUInt32LittleEndian(elements.AsSpan(fields + 4));
            var valueBytes = type == Leaf ? ReadUInt32LittleEndian(elements.AsSpan(at + 12)) : 0;
            _file.Require(keyOffset == next, "a page has a misplaced key", start);
            next = keyOffset + keyBytes + valueBytes;
            _file.Require(next <= end, "a value exceeds its page", start);
            if (type == Leaf)
            {
                var isBucket = ReadUInt32LittleEndian(elements.AsSpan(at)) != 0;
                yield return new Item(
                    _file.ReadExactly(keyOffset, keyBytes),
                    keyOffset + keyBytes,
                    valueBytes,
                    isBucket
                );
                continue;
            }

            foreach (var item in ListPage(ReadUInt64LittleEndian(elements.AsSpan(at + 8)), depth + 1))
            {
                yield return item;
            }
        }
    }

    /// <summary>A key, and the place of its value in the file.</summary>
    internal sealed record Item(byte[] Key, long Offset, uint Length, bool IsBucket)
    {
        public string Name => Encoding.UTF8.GetString(Key);
    }

    private sealed record Meta(ulong Transaction, long PageBytes, ulong Root);
}
