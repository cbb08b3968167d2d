using System.Buffers;

namespace Praetor.Http.Exchanges;

/// <summary>
/// Holds a response body until it is sent, because compression and Content-Length depend on the body's size. Each
/// connection reuses one buffer. The buffer holds no memory between responses, so a waiting client uses none.
/// </summary>
/// <param name="growing">
/// Receives the new length before the buffer grows, and may throw to prevent the growth. It is null if the caller
/// limits what it writes.
/// </param>
internal sealed class ResponseBuffer(Action<int>? growing = null) : IBufferWriter<byte>
{
    private const int LengthMin = 4096;

    // The pool keeps dozens of arrays of each length, which count for no budget.
    private const int PooledLengthMax = 1024 * 1024;

    private byte[] _bytes = [];
    private int _length;

    public ReadOnlyMemory<byte> Written => _bytes.AsMemory(0, _length);

    public int Length => _length;

    /// <summary>Empties the buffer and returns its memory.</summary>
    public void Release()
    {
        _length = 0;
        Replace([]);
    }

    private void Replace(byte[] bytes)
    {
        if (_bytes.Length is > 0 and <= PooledLengthMax)
        {
            ArrayPool<byte>.Shared.Return(_bytes);
        }

        _bytes = bytes;
    }

    /// <summary>Empties the buffer and keeps its memory: the content was sent, and more follows.</summary>
    public void Restart() => _length = 0;

    public void Advance(int count) => _length += count;

    public Memory<byte> GetMemory(int sizeHint = 0)
    {
        EnsureRoom(sizeHint);
        return _bytes.AsMemory(_length);
    }

    public Span<byte> GetSpan(int sizeHint = 0)
    {
        EnsureRoom(sizeHint);
        return _bytes.AsSpan(_length);
    }

    private void EnsureRoom(int sizeHint)
    {
        var wanted = Math.Max(sizeHint, 256);
        if (_bytes.Length - _length >= wanted)
        {
            return;
        }

        var length = Math.Max(Math.Max(_bytes.Length * 2, _length + wanted), LengthMin);
        growing?.Invoke(length);
        var larger =
            length <= PooledLengthMax
                ? ArrayPool<byte>.Shared.Rent(length)
                : GC.AllocateUninitializedArray<byte>(length);
        _bytes.AsSpan(0, _length).CopyTo(larger);
        Replace(larger);
    }
}
