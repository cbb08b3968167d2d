namespace Praetor.Grpc.Serving;

/// <summary>
/// Stops reading from a connection while the client does not read its responses. Kestrel keeps a call until its
/// response is sent, although no limit counts the call after its handler has returned. Kestrel would otherwise accept
/// 8,192 such calls per connection.
/// </summary>
/// <remarks>
/// This cannot deadlock, because HTTP/2 clients read while they write. A client that reads nothing misses Kestrel's
/// pings and is disconnected.
/// </remarks>
/// <param name="inner">The caller keeps ownership of this stream.</param>
internal sealed class BackPressureStream(Stream inner) : Stream
{
    // The shortest call has 12 bytes, so one read begins at most 85 of them.
    private const int ReadLengthMax = 1024;

    private volatile Task _write = Task.CompletedTask;

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        // Let the calls from the last read run first, so that a blocked write is visible here.
        await Task.Yield();
        while (_write is { IsCompleted: false } blocked)
        {
            // A write's exception is reported to the writer, not here.
            await blocked.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
        }

        return await inner.ReadAsync(buffer[..Math.Min(buffer.Length, ReadLengthMax)], cancellationToken);
    }

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var write = inner.WriteAsync(buffer, cancellationToken);
        return write.IsCompleted ? write : new ValueTask(_write = write.AsTask());
    }

    public override Task FlushAsync(CancellationToken cancellationToken) => inner.FlushAsync(cancellationToken);

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Flush() => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();
}
