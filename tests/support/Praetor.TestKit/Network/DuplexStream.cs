using System.IO.Pipelines;

namespace Praetor.TestKit.Network;

/// <summary>One end of a connection in memory, for code that reads and writes a <see cref="Stream"/>.</summary>
public sealed class DuplexStream : Stream
{
    private readonly Stream _reads;
    private readonly Stream _writes;

    private DuplexStream(Pipe reads, Pipe writes) =>
        (_reads, _writes) = (reads.Reader.AsStream(), writes.Writer.AsStream());

    /// <summary>
    /// Makes a connection. What one end writes the other reads; when one is disposed of, the other reads to the end.
    /// </summary>
    public static (DuplexStream One, DuplexStream Other) Connect()
    {
        var (there, back) = (new Pipe(), new Pipe());
        return (new DuplexStream(back, there), new DuplexStream(there, back));
    }

    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        _reads.ReadAsync(buffer, cancellationToken);

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        _writes.WriteAsync(buffer, cancellationToken);

    public override Task FlushAsync(CancellationToken cancellationToken) => _writes.FlushAsync(cancellationToken);

    public override int Read(byte[] buffer, int offset, int count) => _reads.Read(buffer, offset, count);

    public override void Write(byte[] buffer, int offset, int count) => _writes.Write(buffer, offset, count);

    public override void Flush() => _writes.Flush();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _writes.Dispose();
            _reads.Dispose();
        }

        base.Dispose(disposing);
    }
}
