using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Http;

/// <summary>
/// The body of an answer, for a call whose bytes are counted for an access log or slowed by an injected fault.
/// </summary>
internal sealed class ResponseBody(Stream body, HttpCall call, TimeProvider time) : AsyncStream
{
    // A slowed answer arrives in so many pieces a second.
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

            // Counted first: a refusal is logged before the client has taken it.
            call.BytesSent += count;
            await body.WriteAsync(buffer[..count], cancellationToken);
            buffer = buffer[count..];
        }
    }

    public override Task FlushAsync(CancellationToken cancellationToken) => body.FlushAsync(cancellationToken);
}
