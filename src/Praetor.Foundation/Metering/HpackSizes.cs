using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Metering;

/// <summary>
/// Computes an upper bound for the memory of decoded HTTP/2 headers from their compressed form (HPACK, RFC 7541). It
/// reads only indexes and lengths, and skips all text.
/// </summary>
/// <remarks>
/// An index counts back from the newest entry of the dynamic table. Evictions therefore do not matter here: Kestrel
/// closes the connection if a client uses an evicted entry.
/// </remarks>
internal sealed class HpackSizes
{
    // Kestrel's table has 4,096 bytes, and an entry takes at least 32 of them.
    private const int TableBytes = 4096;
    private const int EntriesMax = TableBytes / 32;

    // No name in the static table is longer, and no name together with its value.
    private const int StaticCount = 61;
    private const int StaticLengthMax = 32;

    /// <summary>A header is a UTF-16 string. Kestrel makes a second copy of cookies and of the path.</summary>
    public const int CopiesOfHeader = 4;

    // Far beyond any limit on headers, and small enough that no sum overflows.
    private const int NumberMax = 1 << 28;

    // No ordinary request has more headers.
    private const int OrdinaryCountMax = 128;

    private readonly (ushort Name, ushort Value)[] _entries = new (ushort, ushort)[EntriesMax];
    private int _newest;

    private Part _part;
    private bool _isIndexed;
    private bool _isInserted;
    private bool _isHuffman;
    private long _nameLength;
    private long _skippedLength;

    // The integer that is being read, and the position of its next seven bits. The position is -1 between integers.
    private long _number;
    private int _shift = -1;

    private int _count;
    private long _extraCount;
    private long _longestText = TableBytes;

    private enum Part
    {
        Index,
        TableSize,
        Name,
        Value,
    }

    /// <summary>
    /// The memory that Kestrel may keep until the connection closes. The buffers of its decoder never shrink, and
    /// neither does the dictionary of a stream that it reuses.
    /// </summary>
    public long RetainedBytes =>
        (CopiesOfHeader * (_longestText - TableBytes)) + (MemoryCosts.HttpHeader * _extraCount);

    public void BeginRequest() => _count = 0;

    /// <summary>Returns the memory of the headers whose lengths are in the next bytes of a header block.</summary>
    public long Read(ReadOnlySpan<byte> block)
    {
        long bytes = 0;
        while (!block.IsEmpty)
        {
            var length = (int)Math.Clamp(_skippedLength, 1, block.Length);
            if (_skippedLength > 0)
            {
                _skippedLength -= length;
            }
            else if (_shift < 0 ? BeginNumber(block[0]) : ContinueNumber(block[0]))
            {
                _shift = -1;
                bytes += ApplyNumber();
            }

            block = block[length..];
        }

        return bytes;
    }

    /// <summary>See sections 5.1, 5.2 and 6 of the RFC. Returns whether the integer is complete.</summary>
    private bool BeginNumber(byte first)
    {
        var mask = 0x7f;
        if (_part == Part.Index)
        {
            _isIndexed = first >= 0x80;
            _isInserted = first is >= 0x40 and < 0x80;
            _part = first is >= 0x20 and < 0x40 ? Part.TableSize : Part.Index;
            mask = first switch
            {
                >= 0x80 => 0x7f,
                >= 0x40 => 0x3f,
                >= 0x20 => 0x1f,
                _ => 0x0f,
            };
        }

        _isHuffman = first >= 0x80;
        _number = first & mask;
        _shift = 0;
        return _number < mask;
    }

    private bool ContinueNumber(byte next)
    {
        _number = Math.Min(NumberMax, _number + ((long)(next & 0x7f) << _shift));
        _shift = Math.Min(_shift + 7, 35);
        return next < 0x80;
    }

    private long ApplyNumber()
    {
        switch (_part)
        {
            case Part.Index:
                return BeginHeader();
            case Part.Name:
                _part = Part.Value;
                _nameLength = SkipText();
                return CopiesOfHeader * _nameLength;
            case Part.Value:
                _part = Part.Index;
                var valueLength = SkipText();
                if (_isInserted)
                {
                    _newest = (_newest + 1) % EntriesMax;
                    _entries[_newest] = (ToEntryLength(_nameLength), ToEntryLength(valueLength));
                }

                return CopiesOfHeader * valueLength;
            default:
                _part = Part.Index;
                return 0;
        }
    }

    private long BeginHeader()
    {
        var (name, value) = _number switch
        {
            0 => default,
            <= StaticCount => ((ushort)StaticLengthMax, (ushort)0),
            _ => _entries[(_newest - (_number - StaticCount - 1)) & (EntriesMax - 1)],
        };
        if (!_isIndexed)
        {
            _part = _number == 0 ? Part.Name : Part.Value;
            _nameLength = name;
            value = 0;
        }

        if (++_count > OrdinaryCountMax)
        {
            _extraCount++;
        }

        return MemoryCosts.HttpHeader + (CopiesOfHeader * (name + value));
    }

    /// <summary>Returns the greatest length of the decoded text. The shortest Huffman code has five bits.</summary>
    private long SkipText()
    {
        _skippedLength = _number;
        var length = _isHuffman ? _number * 8 / 5 : _number;
        _longestText = Math.Max(_longestText, length);
        return length;
    }

    private static ushort ToEntryLength(long length) => (ushort)Math.Min(length, TableBytes);
}
