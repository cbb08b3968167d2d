using System.Net;
using Praetor.Proxy.Http;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Upstreams;

/// <summary>Streams the body of a client's request into .NET's HTTP/2 client, at most once.</summary>
/// <param name="ended">Cancelled when the exchange ends.</param>
internal sealed class Http2RequestContent(RequestBody body, CancellationToken ended) : HttpContent
{
    private readonly TaskCompletionSource _copied = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _uses;

    /// <summary>
    /// Whether .NET's client has tried to resend the request, which it does only if the upstream has refused the
    /// stream. That attempt fails, so that the proxy can resend the request to another host.
    /// </summary>
    public bool WasRequestedAgain => Volatile.Read(ref _uses) > 1;

    /// <summary>Waits until the body is no longer read. Cancel the exchange first.</summary>
    public Task StopAsync() => Interlocked.Increment(ref _uses) == 1 ? Task.CompletedTask : _copied.Task;

    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
        SerializeToStreamAsync(stream, context, CancellationToken.None);

    protected override async Task SerializeToStreamAsync(
        Stream stream,
        TransportContext? context,
        CancellationToken cancellationToken
    )
    {
        if (Interlocked.Increment(ref _uses) > 1)
        {
            throw new IOException("The request body has already been sent.");
        }

        try
        {
            using var either = CancellationTokenSource.CreateLinkedTokenSource(ended, cancellationToken);
            await StreamCopy.RunAsync(body, piece => stream.WriteAsync(piece, either.Token), FlushAsync, either.Token);

            // .NET's client holds back the headers and small pieces of the body until it is flushed.
            async Task FlushAsync() => await stream.FlushAsync(either.Token);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The upstream has reset the stream. .NET's client reports why, unless this cancellation reaches it first.
            await Task.Delay(Timeout.InfiniteTimeSpan, ended);
            throw;
        }
        finally
        {
            _copied.SetResult();
        }
    }

    protected override bool TryComputeLength(out long length)
    {
        length = body.DeclaredLength ?? 0;
        return body.DeclaredLength is not null;
    }
}
