using System.Buffers;

namespace Praetor.Foundation.Wire;

/// <summary>A writer that only counts bytes. It measures the encoded length of a value.</summary>
public sealed class ByteCounter : IBufferWriter<byte>
{
    private byte[] _scratch = new byte[128];

    /// <summary>How many bytes were written so far.</summary>
    public long Count { get; private set; }

    /// <summary>The number of writes, which approximates the number of values.</summary>
    public long Pieces { get; private set; }

    /// <inheritdoc/>
    public void Advance(int count) => (Count, Pieces) = (Count + count, Pieces + 1);

    /// <inheritdoc/>
    public Memory<byte> GetMemory(int sizeHint = 0) =>
        sizeHint <= _scratch.Length ? _scratch : _scratch = new byte[Math.Max(sizeHint, 2 * _scratch.Length)];

    /// <inheritdoc/>
    public Span<byte> GetSpan(int sizeHint = 0) => GetMemory(sizeHint).Span;
}
