using System.Net;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Http;

/// <summary>
/// Passes each piece of a request's body on as it comes. .NET's client of HTTP/1.1 collects 4 KiB first, and YARP
/// flushes only for gRPC and lets no transformer replace the body.
/// </summary>
internal sealed class FlushingInvoker(HttpMessageHandler handler) : HttpMessageInvoker(handler)
{
    public override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        if (request is { Version.Major: 1, Content: { Headers.ContentLength: not 0 } body })
        {
            request.Content = new FlushedContent(body);
            foreach (var (name, values) in body.Headers.NonValidated)
            {
                request.Content.Headers.TryAddWithoutValidation(name, values.ToString());
            }
        }

        return base.SendAsync(request, cancellationToken);
    }

    private sealed class FlushedContent(HttpContent body) : HttpContent
    {
        protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
            SerializeToStreamAsync(stream, context, CancellationToken.None);

        protected override async Task SerializeToStreamAsync(
            Stream stream,
            TransportContext? context,
            CancellationToken cancellationToken
        )
        {
            await using var flushed = new FlushedStream(stream);
            await body.CopyToAsync(flushed, context, cancellationToken);
        }

        protected override bool TryComputeLength(out long length)
        {
            length = 0;
            return false;
        }
    }

    private sealed class FlushedStream(Stream stream) : AsyncStream
    {
        public override async ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            await stream.WriteAsync(buffer, cancellationToken);
            await stream.FlushAsync(cancellationToken);
        }
    }
}
