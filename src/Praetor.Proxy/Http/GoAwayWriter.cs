using System.IO.Pipelines;
using System.Runtime.CompilerServices;

namespace Praetor.Proxy.Http;

/// <summary>
/// The output of an HTTP/2 connection, which can announce a shutdown between two of Kestrel's frames.
/// </summary>
/// <remarks>
/// RFC 9113, section 6.8, asks for a round trip between that announcement and the last GOAWAY. Kestrel does not wait if
/// no stream is open, and so refuses the streams that are on their way. A gRPC client cannot resend a large message.
/// </remarks>
/// <param name="output">Writes to the stream only in its flush. Kestrel flushes only whole frames.</param>
// The semaphore has no wait handle, and a late flush may still use it.
#pragma warning disable CA1001
internal sealed class GoAwayWriter(PipeWriter output, Stream stream) : PipeWriter
#pragma warning restore CA1001
{
    // A GOAWAY without an error, which allows the highest stream ID.
    private static readonly byte[] Announcement = [0, 0, 8, 7, 0, 0, 0, 0, 0, 0x7f, 0xff, 0xff, 0xff, 0, 0, 0, 0];

    // Guards the stream and _hasSentSettings.
    private readonly SemaphoreSlim _turn = new(1);
    private bool _hasSentSettings;

    /// <summary>Tells the client to open no further streams. Does nothing before the connection's first frame.</summary>
    public async Task AnnounceAsync(CancellationToken cancellationToken)
    {
        await _turn.WaitAsync(cancellationToken);
        try
        {
            if (_hasSentSettings)
            {
                await stream.WriteAsync(Announcement, cancellationToken);
            }
        }
        finally
        {
            _turn.Release();
        }
    }

    public override Memory<byte> GetMemory(int sizeHint = 0) => output.GetMemory(sizeHint);

    public override Span<byte> GetSpan(int sizeHint = 0) => output.GetSpan(sizeHint);

    public override void Advance(int bytes) => output.Advance(bytes);

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    public override async ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default)
    {
        await _turn.WaitAsync(cancellationToken);
        try
        {
            _hasSentSettings = true;
            return await output.FlushAsync(cancellationToken);
        }
        finally
        {
            _turn.Release();
        }
    }

    public override void CancelPendingFlush() => output.CancelPendingFlush();

    public override void Complete(Exception? exception = null) => output.Complete(exception);

    public override ValueTask CompleteAsync(Exception? exception = null) => output.CompleteAsync(exception);
}
