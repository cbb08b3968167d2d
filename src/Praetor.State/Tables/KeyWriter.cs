using System.Buffers.Binary;
using System.Text;
using Praetor.Foundation.Text;

namespace Praetor.State.Tables;

/// <summary>Builds unambiguous composite keys that sort like the tuple of their parts.</summary>
/// <remarks>
/// A string ends with a zero byte. Clients can send the bytes 0 and 1, so they are escaped as 01 01 and 01 02. This
/// preserves the order and keeps the parts separate.
/// </remarks>
internal ref struct KeyWriter(Span<byte> buffer)
{
    /// <summary>
    /// A size for the caller's stack buffer that holds nearly all keys; longer ones move to the heap.
    /// </summary>
    public const int StackSize = 256;

    private const byte End = 0;
    private const byte Escape = 1;

    private Span<byte> _buffer = buffer;
    private int _length;

    /// <summary>The key so far. It is valid only while the writer's buffer is.</summary>
    public readonly ReadOnlySpan<byte> Written => _buffer[.._length];

    public readonly byte[] ToArray() => Written.ToArray();

    /// <summary>Appends a case-insensitive name, such as that of a node, service or check.</summary>
    public void Name(string text)
    {
        Reserve(text.Length + 1);
        var target = _buffer.Slice(_length, text.Length + 1);
        for (var at = 0; at < text.Length; at++)
        {
            var letter = text[at];
            if (letter is <= (char)Escape or > '\x7f')
            {
                // Rare, and several times as slow.
                Text(NameCase.Lower(text));
                return;
            }

            target[at] = (byte)(char.IsAsciiLetterUpper(letter) ? letter | 0x20 : letter);
        }

        target[^1] = End;
        _length += target.Length;
    }

    /// <summary>Appends a case-sensitive string.</summary>
    public void Text(string text)
    {
        Reserve(2 * Encoding.UTF8.GetMaxByteCount(text.Length) + 1);
        var start = _length;
        _length += Encoding.UTF8.GetBytes(text, _buffer[_length..]);
        if (_buffer[start.._length].IndexOfAnyInRange(End, Escape) >= 0)
        {
            EscapeFrom(start);
        }

        _buffer[_length++] = End;
    }

    /// <summary>Appends a big-endian number, so that keys sort numerically.</summary>
    public void Number(ulong number)
    {
        Reserve(sizeof(ulong));
        BinaryPrimitives.WriteUInt64BigEndian(_buffer[_length..], number);
        _length += sizeof(ulong);
    }

    /// <summary>Appends raw bytes. They have no terminator, so they must be the last part.</summary>
    public void Rest(ReadOnlySpan<byte> bytes)
    {
        Reserve(bytes.Length);
        bytes.CopyTo(_buffer[_length..]);
        _length += bytes.Length;
    }

    private void EscapeFrom(int start)
    {
        var plain = _buffer[start.._length].ToArray();
        _length = start;
        foreach (var value in plain)
        {
            if (value <= Escape)
            {
                _buffer[_length++] = Escape;
            }

            _buffer[_length++] = value <= Escape ? (byte)(value + 1) : value;
        }
    }

    private void Reserve(int more)
    {
        if (_buffer.Length - _length < more)
        {
            var larger = new byte[Math.Max(2 * _buffer.Length, _length + more)];
            Written.CopyTo(larger);
            _buffer = larger;
        }
    }
}
