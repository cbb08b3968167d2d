using System.IO.Pipelines;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Metering;

/// <summary>The output of an HTTP connection, which charges the connection while its client does not read.</summary>
/// <param name="streams">Receives the written bytes. Null for HTTP/1.1.</param>
internal sealed class MeteredOutput(PipeWriter output, ConnectionCharge charge, Http2Streams? streams) : PipeWriter
{
    // The proxy sends even a short response from a buffer of this size.
    private const int BlockedBytesMin = 64 * 1024;

    // The bytes are in the output's buffer, and in the handler's buffer or in TLS records.
    private const int Copies = 2;

    private Memory<byte> _unwritten;
    private long _unflushedBytes;

    public override bool CanGetUnflushedBytes => true;

    public override long UnflushedBytes => _unflushedBytes;

    public override Memory<byte> GetMemory(int sizeHint = 0) =>
        streams is null ? output.GetMemory(sizeHint) : _unwritten = output.GetMemory(sizeHint);

    public override Span<byte> GetSpan(int sizeHint = 0) =>
        streams is null ? output.GetSpan(sizeHint) : GetMemory(sizeHint).Span;

    public override void Advance(int bytes)
    {
        if (streams is not null)
        {
            streams.ObserveSent(_unwritten.Span[..bytes]);
            _unwritten = _unwritten[bytes..];
        }

        _unflushedBytes += bytes;
        output.Advance(bytes);
    }

    public override ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default)
    {
        var bytes = _unflushedBytes;
        _unflushedBytes = 0;
        _unwritten = default;
        var flush = output.FlushAsync(cancellationToken);
        return flush.IsCompleted ? flush : WaitForClientAsync(flush, Math.Max(BlockedBytesMin, Copies * bytes));
    }

    public override void CancelPendingFlush() => output.CancelPendingFlush();

    public override void Complete(Exception? exception = null) => output.Complete(exception);

    public override ValueTask CompleteAsync(Exception? exception = null) => output.CompleteAsync(exception);

    private async ValueTask<FlushResult> WaitForClientAsync(ValueTask<FlushResult> flush, long bytes)
    {
        charge.Add(bytes);
        try
        {
            return await flush;
        }
        finally
        {
            charge.Add(-bytes);
        }
    }
}
