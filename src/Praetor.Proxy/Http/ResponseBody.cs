using Praetor.Sockets;

namespace Praetor.Proxy.Http;

/// <summary>
/// Wraps a response body, to count its bytes for an access log or to throttle it for fault injection.
/// </summary>
internal sealed class ResponseBody(Stream body, HttpCall call, TimeProvider time) : AsyncStream
{
    // A throttled response is sent in this many chunks per second.
    private const int PiecesPerSecond = 16;

    public override async ValueTask WriteAsync(
        ReadOnlyMemory<byte> buffer,
        CancellationToken cancellationToken = default
    )
    {
        while (!buffer.IsEmpty)
        {
            var count = buffer.Length;
            if (call.BytesPerSecondMax is { } rate)
            {
                count = (int)Math.Min(count, Math.Ceiling(rate / PiecesPerSecond));
                await Task.Delay(TimeSpan.FromSeconds(count / rate), time, cancellationToken);
            }

            // Count before the write, because a local reply is logged before the client has read it.
            call.BytesSent += count;
            await body.WriteAsync(buffer[..count], cancellationToken);
            buffer = buffer[count..];
        }
    }

    public override Task FlushAsync(CancellationToken cancellationToken) => body.FlushAsync(cancellationToken);
}
