using System.Text;

namespace Praetor.Proxy.Upstreams.Http2;

/// <summary>
/// Decompresses the header blocks of one connection (RFC 7541). It must see every block in order, also the blocks of
/// streams that have been reset, because each block can change the table.
/// </summary>
internal sealed class HpackDecoder
{
    // The same limits as for an HTTP/1.1 response.
    private const int HeadersLengthMax = 64 * 1024;
    private const int HeadersCountMax = 1000;

    // The default of SETTINGS_HEADER_TABLE_SIZE, and the size that section 4.1 adds to each entry.
    private const int TableSizeMax = 4096;
    private const int EntryOverhead = 32;

    // The newest entry is last.
    private readonly List<(string Name, string Value)> _table = [];
    private int _tableSize;
    private int _tableCapacity = TableSizeMax;

    /// <summary>The size of a header as the limits of HTTP/2 count it, in bytes.</summary>
    public static int Measure(string name, string value) => name.Length + value.Length + EntryOverhead;

    /// <summary>Returns the headers of a complete block, or null if they exceed 64 KiB or 1,000 headers.</summary>
    /// <exception cref="InvalidResponseException">The block is malformed, and the connection must close.</exception>
    public List<(string Name, string Value)>? Decode(ReadOnlySpan<byte> block)
    {
        List<(string Name, string Value)>? headers = [];
        long length = 0;
        while (!block.IsEmpty)
        {
            if (block[0] is >= 0x20 and < 0x40)
            {
                Resize(ReadNumber(ref block, prefixBits: 5));
                continue;
            }

            var header = ReadHeader(ref block);
            length += header.Name.Length + header.Value.Length;
            if (length > HeadersLengthMax || headers?.Count == HeadersCountMax)
            {
                headers = null;
            }

            headers?.Add(header);
        }

        return headers;
    }

    private void Resize(int capacity)
    {
        _tableCapacity = capacity <= TableSizeMax ? capacity : throw Malformed();
        Evict();
    }

    private void Evict()
    {
        while (_tableSize > _tableCapacity)
        {
            _tableSize -= Measure(_table[0].Name, _table[0].Value);
            _table.RemoveAt(0);
        }
    }

    /// <summary>See sections 6.1 and 6.2.</summary>
    private (string Name, string Value) ReadHeader(ref ReadOnlySpan<byte> block)
    {
        if (block[0] >= 0x80)
        {
            return Find(ReadNumber(ref block, prefixBits: 7));
        }

        var isInserted = block[0] >= 0x40;
        var index = ReadNumber(ref block, prefixBits: isInserted ? 6 : 4);
        var name = index == 0 ? ReadText(ref block) : Find(index).Name;
        var value = ReadText(ref block);
        if (isInserted)
        {
            _table.Add((name, value));
            _tableSize += Measure(name, value);
            Evict();
        }

        return (name, value);
    }

    private (string Name, string Value) Find(int index)
    {
        var age = index - HpackStaticTable.Entries.Length;
        if (index == 0 || age > _table.Count)
        {
            throw Malformed();
        }

        return age > 0 ? _table[^age] : HpackStaticTable.Entries[index - 1];
    }

    private static string ReadText(ref ReadOnlySpan<byte> block)
    {
        var isHuffman = block is [>= 0x80, ..];
        var length = ReadNumber(ref block, prefixBits: 7);
        var text = length <= block.Length ? block[..length] : throw Malformed();
        block = block[length..];
        return isHuffman ? HpackHuffman.Decode(text) : Encoding.Latin1.GetString(text);
    }

    /// <summary>See section 5.1. A number of more than 28 bits exceeds every limit, and is rejected.</summary>
    private static int ReadNumber(ref ReadOnlySpan<byte> block, int prefixBits)
    {
        var mask = (1 << prefixBits) - 1;
        var number = ReadByte(ref block) & mask;
        var continues = number == mask;
        for (var shift = 0; continues; shift += 7)
        {
            var next = shift < 28 ? ReadByte(ref block) : throw Malformed();
            number += (next & 0x7f) << shift;
            continues = next >= 0x80;
        }

        return number;
    }

    private static byte ReadByte(ref ReadOnlySpan<byte> block)
    {
        var next = block.IsEmpty ? throw Malformed() : block[0];
        block = block[1..];
        return next;
    }

    private static InvalidResponseException Malformed() => new("its compressed headers are malformed");
}
