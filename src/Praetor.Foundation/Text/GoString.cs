using System.Buffers;
using System.Text;
using System.Text.Unicode;

namespace Praetor.Foundation.Text;

/// <summary>
/// Represents Go strings, which may hold any bytes, as .NET strings. UTF-8 is decoded, and each other byte becomes a
/// lone surrogate from U+DC80 to U+DCFF, as in Python's PEP 383. So a binary value passes through a template unchanged.
/// </summary>
public static class GoString
{
    private const int EscapeBase = 0xDC00;

    /// <summary>The string from which <see cref="ToBytes"/> makes exactly these bytes.</summary>
    public static string FromBytes(ReadOnlySpan<byte> bytes)
    {
        if (Utf8.IsValid(bytes))
        {
            return Encoding.UTF8.GetString(bytes);
        }

        var text = new StringBuilder(bytes.Length);
        while (!bytes.IsEmpty)
        {
            var isRune = Rune.DecodeFromUtf8(bytes, out var rune, out var length) == OperationStatus.Done;
            _ = isRune ? text.Append(rune) : text.Append((char)(EscapeBase + bytes[0]));
            bytes = bytes[(isRune ? length : 1)..];
        }

        return text.ToString();
    }

    /// <summary>
    /// The text in UTF-8, with its escaped bytes as they were. Any other lone surrogate becomes U+FFFD.
    /// </summary>
    public static byte[] ToBytes(ReadOnlySpan<char> text)
    {
        // A lone surrogate is counted as the three bytes of U+FFFD.
        var bytes = new byte[Encoding.UTF8.GetByteCount(text)];
        var length = 0;
        while (true)
        {
            Utf8.FromUtf16(text, bytes.AsSpan(length), out var read, out var written, replaceInvalidSequences: false);
            length += written;
            if (read == text.Length)
            {
                return length == bytes.Length ? bytes : bytes[..length];
            }

            if (EscapedByte(text[read]) is { } escaped)
            {
                bytes[length++] = escaped;
            }
            else
            {
                length += Rune.ReplacementChar.EncodeToUtf8(bytes.AsSpan(length));
            }

            text = text[(read + 1)..];
        }
    }

    /// <summary>Go's <c>len</c>: the number of bytes.</summary>
    public static int Length(string text) => Ascii.IsValid(text) ? text.Length : ToBytes(text).Length;

    /// <summary>The order of the bytes; negative if <paramref name="left"/> comes first.</summary>
    public static int Compare(string left, string right) =>
        Ascii.IsValid(left) && Ascii.IsValid(right)
            ? string.CompareOrdinal(left, right)
            : ToBytes(left).AsSpan().SequenceCompareTo(ToBytes(right));

    /// <summary>The byte that a lone surrogate holds; null for any other character.</summary>
    public static byte? EscapedByte(char lone) =>
        lone is >= '\uDC80' and <= '\uDCFF' ? (byte)(lone - EscapeBase) : null;
}
