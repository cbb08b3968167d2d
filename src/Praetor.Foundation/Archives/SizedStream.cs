namespace Praetor.Foundation.Archives;

/// <summary>
/// Reports a known length for a stream that has no length, because a tar header precedes the content and contains the
/// length. If the content has a different length, reading it fails.
/// </summary>
internal sealed class SizedStream(Stream inner, long size) : Stream
{
    private long _read;

    public override bool CanRead => true;

    // The tar writer reads the length only from a seekable stream.
    public override bool CanSeek => true;

    public override bool CanWrite => false;

    public override long Length => size;

    public override long Position
    {
        get => _read;
        set => throw new NotSupportedException("The content is read once, from its beginning.");
    }

    public override async ValueTask<int> ReadAsync(
        Memory<byte> buffer,
        CancellationToken cancellationToken = default
    ) => Counted(await inner.ReadAsync(buffer, cancellationToken), buffer.Length);

    public override int Read(Span<byte> buffer) => Counted(inner.Read(buffer), buffer.Length);

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override void Flush()
    {
        // Nothing is written.
    }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    private int Counted(int count, int requested)
    {
        _read += count;
        if (_read > size || (count == 0 && requested > 0 && _read < size))
        {
            throw new InvalidDataException(
                $"the state does not have the {size} bytes that the snapshot metadata specifies"
            );
        }

        return count;
    }
}
