using System.Buffers;

namespace Praetor.Foundation.Wire;

/// <summary>
/// An output that counts what is written and keeps nothing: for the length that a value has when it is encoded.
/// </summary>
public sealed class ByteCounter : IBufferWriter<byte>
{
    private byte[] _scratch = new byte[128];

    /// <summary>How many bytes were written so far.</summary>
    public long Count { get; private set; }

    /// <summary>In how many pieces, which is about the number of values.</summary>
    public long Pieces { get; private set; }

    /// <inheritdoc/>
    public void Advance(int count) => (Count, Pieces) = (Count + count, Pieces + 1);

    /// <inheritdoc/>
    public Memory<byte> GetMemory(int sizeHint = 0) =>
        sizeHint <= _scratch.Length ? _scratch : _scratch = new byte[Math.Max(sizeHint, 2 * _scratch.Length)];

    /// <inheritdoc/>
    public Span<byte> GetSpan(int sizeHint = 0) => GetMemory(sizeHint).Span;
}
