using System.Buffers;
using Praetor.Proxy.Http;

namespace Praetor.Proxy.Upstreams.Http2;

/// <summary>Sends the body and the trailers of a request on its stream. It holds no buffer while the client is silent.</summary>
/// <remarks>
/// Tomcat closes a connection that has many small DATA frames without END_STREAM. The upload therefore joins all bytes
/// that have arrived, and checks whether the body ends with them before it sends them.
/// </remarks>
internal sealed class Http2Upload(
    OutgoingRequest request,
    RequestBody body,
    Http2Connection connection,
    Http2Stream stream
)
{
    private const int BufferLengthDefault = 64 * 1024;

    private long _length;

    /// <exception cref="FormatException">The trailers cannot be sent.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        // An empty read completes when bytes have arrived, or at the end.
        Task? arrival = body.ReadAsync(Memory<byte>.Empty, cancellationToken).AsTask();
        try
        {
            while (arrival is not null)
            {
                await arrival;
                ThrowIfClosed();

                // The additional byte leaves room for the read that finds the end.
                var lengthMax = request.Charge?.BufferLength ?? BufferLengthDefault;
                var buffer = ArrayPool<byte>.Shared.Rent(
                    (int)Math.Min(body.DeclaredLength - _length ?? lengthMax, lengthMax - 1) + 1
                );
                try
                {
                    (var count, arrival) = await FillAsync(buffer, cancellationToken);
                    await SendAsync(buffer, count, isLast: arrival is null);
                }
                finally
                {
                    ArrayPool<byte>.Shared.Return(buffer);
                }
            }
        }
        finally
        {
            // The next attempt must not meet a read in progress. The exchange cancels this read when it is disposed of.
            await (arrival ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Reading on after a refusal would exceed <see cref="RequestBody.RefusedByProxyLengthMax"/>, and prevent the resend.</summary>
    private void ThrowIfClosed()
    {
        lock (connection.Gate)
        {
            if (stream.IsClosed)
            {
                throw new IOException("the stream was closed");
            }
        }
    }

    /// <summary>Reads the bytes that have arrived. It also returns the wait for further bytes, or null at the end.</summary>
    private async ValueTask<(int Count, Task? Arrival)> FillAsync(byte[] buffer, CancellationToken cancellationToken)
    {
        var count = 0;
        while (await body.ReadAsync(buffer.AsMemory(count), cancellationToken) is > 0 and var read)
        {
            count += read;
            _length += read;

            // After the declared length, only the end can follow. It is worth waiting for.
            if (count == buffer.Length || _length != body.DeclaredLength)
            {
                var arrival = body.ReadAsync(Memory<byte>.Empty, cancellationToken).AsTask();
                if (count == buffer.Length || !arrival.IsCompletedSuccessfully)
                {
                    return (count, arrival);
                }
            }
        }

        return (count, null);
    }

    private async ValueTask SendAsync(byte[] buffer, int count, bool isLast)
    {
        using var trailers = isLast ? EncodeTrailers() : null;
        var endsStream = isLast && trailers is null && count > 0;
        Task written;
        lock (connection.Gate)
        {
            written =
                count > 0
                    ? connection.Session.WriteAsync(stream, buffer.AsMemory(0, count), endsStream)
                    : Task.CompletedTask;
        }

        if (!written.IsCompleted)
        {
            // This task never fails. It also completes when the stream closes.
            request.Charge?.Add(buffer.Length);
            await written;
            request.Charge?.Add(-buffer.Length);
        }

        if (isLast && !endsStream)
        {
            lock (connection.Gate)
            {
                connection.Session.EndRequest(stream, trailers);
            }
        }
    }

    /// <summary>Returns null if the request has no trailers.</summary>
    private HeaderBlock? EncodeTrailers()
    {
        HeaderBlock? trailers = null;
        foreach (var (name, value) in request.ForwardedTrailers())
        {
            (trailers ??= new()).Add(name, value);
        }

        return trailers;
    }
}
