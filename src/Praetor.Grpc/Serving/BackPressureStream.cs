namespace Praetor.Grpc.Serving;

/// <summary>
/// A connection from which nothing is read while its client does not take what is written. Kestrel keeps a call whose
/// answer is not sent yet, although its handler has ended and no limit counts it any more; it would go on accepting
/// 8,192 of them on each connection.
/// </summary>
/// <remarks>
/// Clients of HTTP/2 read while they write, so this is no deadlock. One that reads nothing misses Kestrel's pings, and
/// is disconnected.
/// </remarks>
/// <param name="inner">Stays its owner's.</param>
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
        // The calls that the last read has begun wait in the thread pool. They answer first, so that a write which
        // blocks is seen here.
        await Task.Yield();
        while (_write is { IsCompleted: false } blocked)
        {
            // The writer gets the failure of a write.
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
