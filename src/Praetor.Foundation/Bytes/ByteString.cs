using System.Text;

namespace Praetor.Foundation.Bytes;

/// <summary>
/// An immutable sequence of bytes, usually UTF-8, that is ordered byte by byte. KV keys use this type because Consul
/// accepts any bytes in a key, and a string cannot hold invalid UTF-8.
/// </summary>
/// <remarks>It also halves the memory of a key, and compares and copies to a response without transcoding.</remarks>
public readonly struct ByteString : IEquatable<ByteString>, IComparable<ByteString>
{
    private readonly byte[]? _bytes;

    private ByteString(byte[] bytes) => _bytes = bytes;

    /// <summary>No bytes; the same as <c>default</c>.</summary>
    public static ByteString Empty => default;

    public int Length => _bytes?.Length ?? 0;

    public bool IsEmpty => Length == 0;

    public ReadOnlySpan<byte> Span => _bytes;

    /// <summary>The bytes, for code that keeps them over an await.</summary>
    public ReadOnlyMemory<byte> Memory => _bytes;

    /// <summary>A copy of the given bytes.</summary>
    public static ByteString Copy(ReadOnlySpan<byte> bytes) =>
        bytes.IsEmpty ? default : new ByteString(bytes.ToArray());

    /// <summary>Takes ownership of the array. The caller must not change it afterwards.</summary>
    public static ByteString Adopt(byte[] bytes) => bytes.Length == 0 ? default : new ByteString(bytes);

    /// <summary>Encodes the text as UTF-8.</summary>
    public static ByteString From(string text) => Adopt(Encoding.UTF8.GetBytes(text));

    public static implicit operator ByteString(string text) => From(text);

    public bool Equals(ByteString other) => Span.SequenceEqual(other.Span);

    public override bool Equals(object? obj) => obj is ByteString other && Equals(other);

    public override int GetHashCode()
    {
        var hash = new HashCode();
        hash.AddBytes(Span);
        return hash.ToHashCode();
    }

    /// <summary>Compares in byte order. A prefix sorts before the longer value.</summary>
    public int CompareTo(ByteString other) => Span.SequenceCompareTo(other.Span);

    /// <summary>The bytes from an offset on, as a copy.</summary>
    /// <param name="start">0 to <see cref="Length"/>.</param>
    public ByteString Slice(int start) => start == 0 ? this : Copy(Span[start..]);

    /// <summary>Whether these bytes begin with the given ones.</summary>
    public bool StartsWith(ReadOnlySpan<byte> prefix) => Span.StartsWith(prefix);

    /// <summary>Decodes the bytes. Invalid UTF-8 becomes U+FFFD, as in Go's JSON.</summary>
    public override string ToString() => Encoding.UTF8.GetString(Span);

    public static bool operator ==(ByteString left, ByteString right) => left.Equals(right);

    public static bool operator !=(ByteString left, ByteString right) => !left.Equals(right);

    public static bool operator <(ByteString left, ByteString right) => left.CompareTo(right) < 0;

    public static bool operator >(ByteString left, ByteString right) => left.CompareTo(right) > 0;

    public static bool operator <=(ByteString left, ByteString right) => left.CompareTo(right) <= 0;

    public static bool operator >=(ByteString left, ByteString right) => left.CompareTo(right) >= 0;
}
