using System.Buffers;
using Praetor.Proxy.Http;

namespace Praetor.Proxy.Streams;

/// <summary>
/// Bytes in one rented array, which goes back to the pool whenever the queue is empty. The owner bounds the length.
/// Not thread-safe.
/// </summary>
/// <param name="charge">Is charged for the array; null if something else accounts for it.</param>
internal sealed class ByteQueue(RequestCharge? charge)
{
    // Most messages fit.
    private const int CapacityMin = 1024;

    private byte[] _array = [];
    private int _start;

    public int Length { get; private set; }

    /// <summary>Valid until the queue changes.</summary>
    public ReadOnlySpan<byte> Bytes => _array.AsSpan(_start, Length);

    public void Append(ReadOnlySpan<byte> bytes) => bytes.CopyTo(Extend(bytes.Length));

    /// <summary>Adds bytes at the end, which the caller must fill.</summary>
    public Span<byte> Extend(int count)
    {
        if (_start + Length + count > _array.Length)
        {
            var larger = ArrayPool<byte>.Shared.Rent(Math.Max(CapacityMin, Length + Math.Max(count, Length / 2)));
            Bytes.CopyTo(larger);
            Replace(larger);
        }

        Length += count;
        return _array.AsSpan(_start + Length - count, count);
    }

    /// <summary>Moves as many of the first bytes as fit, and returns their number.</summary>
    public int MoveTo(Span<byte> buffer)
    {
        var count = Math.Min(buffer.Length, Length);
        Bytes[..count].CopyTo(buffer);
        RemoveFirst(count);
        return count;
    }

    public void RemoveFirst(int count)
    {
        _start += count;
        Length -= count;
        if (Length == 0 && _array.Length > 0)
        {
            Replace([]);
        }
    }

    public void Clear() => RemoveFirst(Length);

    private void Replace(byte[] array)
    {
        charge?.Add(array.Length - _array.Length);
        if (_array.Length > 0)
        {
            ArrayPool<byte>.Shared.Return(_array);
        }

        _array = array;
        _start = 0;
    }
}
