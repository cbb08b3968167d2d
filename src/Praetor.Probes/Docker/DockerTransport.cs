using System.Net;
using Docker.DotNet;
using Docker.DotNet.Handler.Abstractions;
using Microsoft.Extensions.Logging;
using Praetor.RestClient.Connecting;

namespace Praetor.Probes.Docker;

/// <summary>Connects Docker.DotNet's client to a container engine.</summary>
/// <remarks>
/// The library's own transports do not limit the response size. Its transport for .NET's HTTP client also blocks a pool
/// thread while it waits for a command's output, without a timeout.
/// </remarks>
internal sealed class DockerTransport : IDockerHandlerFactory<DockerHost>
{
    // A longer response fails. Responses have a few hundred bytes, except for a command's output, which is streamed.
    private const int ResponseLengthMax = 65_536;

    /// <summary>
    /// A client without a timeout of its own. It asks for no version of the API, so the engine uses its newest.
    /// </summary>
    public static DockerClient CreateClient(DockerHost host) =>
        new DockerClientBuilder<DockerHost>(new DockerTransport(), host)
            .WithEndpoint(host.Url)
            .WithTimeout(Timeout.InfiniteTimeSpan)
            .Build();

    public ResolvedTransport CreateHandler(ResolvedClientOptions clientOptions, ILogger logger) =>
        CreateHandler(new DockerHost(SocketPath: null, clientOptions.Endpoint), clientOptions, logger);

    public ResolvedTransport CreateHandler(
        DockerHost transportOptions,
        ResolvedClientOptions clientOptions,
        ILogger logger
    ) => new(new BoundedResponses(transportOptions.Handler()), transportOptions.Url);

    public async Task<WriteClosableStream> HijackStreamAsync(HttpContent content) =>
        new CommandStream(await content.ReadAsStreamAsync());

    /// <summary>
    /// Buffers each response with a size limit. A command's output, which the library requests with an Upgrade header,
    /// is streamed instead.
    /// </summary>
    private sealed class BoundedResponses(HttpMessageHandler inner) : DelegatingHandler(inner)
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var response = await base.SendAsync(request, cancellationToken);
            // Read all text as UTF-8, because .NET throws for a character set that it does not know.
            response.Content.Headers.ContentType?.CharSet = null;
            if (request.Headers.Upgrade.Count == 0 || response.StatusCode >= HttpStatusCode.BadRequest)
            {
                await response.Content.LoadIntoBufferAsync(ResponseLengthMax, cancellationToken);
            }

            return response;
        }
    }

    /// <summary>The output of a command. Commands get no input.</summary>
    private sealed class CommandStream(Stream output) : WriteClosableStream
    {
        public override bool CanRead => true;

        public override bool CanSeek => false;

        public override bool CanWrite => false;

        public override bool CanCloseWrite => false;

        public override long Length => throw new NotSupportedException();

        public override long Position
        {
            get => throw new NotSupportedException();
            set => throw new NotSupportedException();
        }

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            output.ReadAsync(buffer, cancellationToken);

        public override Task<int> ReadAsync(
            byte[] buffer,
            int offset,
            int count,
            CancellationToken cancellationToken
        ) => output.ReadAsync(buffer, offset, count, cancellationToken);

        public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

        public override void Flush() { }

        public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();

        public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

        public override void CloseWrite() => throw new NotSupportedException();

        protected override void Dispose(bool disposing)
        {
            output.Dispose();
            base.Dispose(disposing);
        }
    }
}
