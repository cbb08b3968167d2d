namespace Praetor.Foundation.Backups;

/// <summary>Writes an age file. It holds one chunk of 64 KiB, whatever the size of the file.</summary>
public sealed class AgeEncryptingStream : Stream
{
    private readonly Stream _output;
    private readonly AgeChunks _chunks;
    private readonly byte[] _chunk = new byte[AgeChunks.PlainBytes + AgeChunks.TagBytes];
    private int _length;

    private AgeEncryptingStream(Stream output, AgeEnvelope envelope)
    {
        _output = output;
        _chunks = new AgeChunks(envelope.FileKey, envelope.Nonce);
    }

    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <summary>
    /// Encrypts what the function writes asynchronously. If the function fails, the file lacks its last chunk, and no
    /// reader accepts it.
    /// </summary>
    public static async Task EncryptAsync(
        AgeEnvelope envelope,
        Stream output,
        Func<Stream, Task> write,
        CancellationToken cancellationToken
    )
    {
        await using var writer = new AgeEncryptingStream(output, envelope);
        await output.WriteAsync(envelope.Header, cancellationToken);
        await output.WriteAsync(envelope.Nonce, cancellationToken);
        await write(writer);
        await writer.WriteChunkAsync(isLast: true, cancellationToken);
    }

    public override async ValueTask WriteAsync(
        ReadOnlyMemory<byte> buffer,
        CancellationToken cancellationToken = default
    )
    {
        while (!buffer.IsEmpty)
        {
            // A full chunk waits for the next byte, because it may be the last chunk.
            if (_length == AgeChunks.PlainBytes)
            {
                await WriteChunkAsync(isLast: false, cancellationToken);
            }

            var taken = Math.Min(buffer.Length, AgeChunks.PlainBytes - _length);
            buffer[..taken].CopyTo(_chunk.AsMemory(_length));
            _length += taken;
            buffer = buffer[taken..];
        }
    }

    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    /// <summary>Does nothing, because only the last chunk may be short.</summary>
    public override Task FlushAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override void Flush() { }

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _chunks.Dispose();
        }

        base.Dispose(disposing);
    }

    private ValueTask WriteChunkAsync(bool isLast, CancellationToken cancellationToken)
    {
        var chunk = _chunk.AsMemory(0, _length + AgeChunks.TagBytes);
        _chunks.Seal(chunk.Span, isLast);
        _length = 0;
        return _output.WriteAsync(chunk, cancellationToken);
    }
}
