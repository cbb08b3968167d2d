using System.IO.Pipelines;
using System.Net;
using System.Net.Http.Headers;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Limits;
using Praetor.Grpc.Services;
using Praetor.Grpc.Serving;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Metrics;

namespace Praetor.Grpc.Tests.Serving;

/// <summary>
/// A server with the services of the server port and one that repeats its requests, and a client that reaches it
/// through pipes.
/// </summary>
internal sealed class EchoServer : Echo.EchoBase, IGrpcService, IServerLink, IAsyncDisposable
{
    public const int LengthMax = 512 * 1024;

    private readonly CancellationTokenSource _limit = new(TimeSpan.FromSeconds(60));
    private readonly LogRecorder _log = new();
    private readonly TimerClock _clock = new();
    private readonly GrpcServer _server;
    private readonly HttpClient _http;
    private readonly GrpcChannel _channel;
    private Stream _connection = Stream.Null;
    private Task _served = Task.CompletedTask;

    public EchoServer(ISubscriptions? subscriptions = null)
    {
        Queue = new FairQueue(processors: 2, new MemoryAccount(heapBytes: 1 << 30, buffersMax: 2 << 20), _clock);
        _server = new GrpcServer(
            [this, .. ServerPortServices.Create(this, new NoDataplanes(), subscriptions)],
            Queue,
            _clock,
            _log,
            Measured
        );
        _http = new HttpClient(new SocketsHttpHandler { ConnectCallback = (_, _) => ValueTask.FromResult(Connect()) });
        _channel = GrpcChannel.ForAddress("http://server", new GrpcChannelOptions { HttpClient = _http });
        Client = new Echo.EchoClient(_channel);
    }

    /// <summary>Has room for two of the longest requests, and for one such reply.</summary>
    public FairQueue Queue { get; }

    /// <summary>Cancels the writes of <see cref="Each"/>.</summary>
    public CancellationToken Sending { get; set; }

    public Measurements Measured { get; } = new();

    public ChannelBase Channel => _channel;

    public Echo.EchoClient Client { get; }

    /// <summary>Ends a test that hangs.</summary>
    public CancellationToken Limit => _limit.Token;

    /// <summary>Warnings and errors: the agent shows no other lines of Kestrel.</summary>
    public IEnumerable<RecordedLine> Lines => _log.Lines.Where(static line => line.Level >= LogLevel.Warning);

    public static Payload CreatePayload(int length) => new() { Content = ByteString.CopyFrom(new byte[length]) };

    /// <summary>The prefix of a message of this length.</summary>
    public static byte[] Prefix(int length) => [0, .. BitConverter.GetBytes(IPAddress.HostToNetworkOrder(length))];

    /// <summary>Sends these bytes as the body of a call, and returns its status as code and text.</summary>
    /// <param name="isEnded">False: the body stays open after the bytes.</param>
    public async Task<string> SendAsync(
        string path,
        byte[] bytes,
        bool isEnded = true,
        params (string Name, string Value)[] headers
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "http://server" + path)
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Content = isEnded ? new ByteArrayContent(bytes) : new OpenContent(bytes),
        };
        request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/grpc");
        Array.ForEach(headers, header => request.Headers.Add(header.Name, header.Value));
        using var response = await _http.SendAsync(request, Limit);
        var all = response
            .Headers.Concat(response.TrailingHeaders)
            .ToDictionary(static it => it.Key, static it => it.Value.Single(), StringComparer.OrdinalIgnoreCase);
        return $"{all["grpc-status"]} {Uri.UnescapeDataString(all.GetValueOrDefault("grpc-message", ""))}".TrimEnd(' ');
    }

    public async Task UntilAsync(Func<bool> holds)
    {
        while (!holds())
        {
            await Task.Delay(5, Limit);
        }
    }

    /// <summary>Lets minutes pass for the server, until the condition holds.</summary>
    public Task PassTimeUntilAsync(Func<bool> holds) =>
        UntilAsync(() =>
        {
            _clock.Advance(TimeSpan.FromMinutes(1));
            return holds();
        });

    /// <summary>Closes the connection without a word, and waits until the server has ended its calls.</summary>
    public async Task DisconnectAsync()
    {
        await _connection.DisposeAsync();
        await _served.WaitAsync(Limit);
    }

    public async ValueTask DisposeAsync()
    {
        await DisconnectAsync();
        _channel.Dispose();
        _http.Dispose();
        _server.Dispose();
        Measured.Dispose();
        _log.Dispose();
        _limit.Dispose();
    }

    public void AddTo(GrpcMethods methods)
    {
        methods.Accept(Payload.Parser, LengthMax);
        Echo.BindService(methods, this);
    }

    public override Task<Payload> Once(Payload request, ServerCallContext context) =>
        request.Bug.Length > 0 ? throw new FormatException(request.Bug) : Task.FromResult(request);

    public override async Task Streamed(
        Payload request,
        IServerStreamWriter<Payload> responseStream,
        ServerCallContext context
    )
    {
        await responseStream.WriteAsync(request, context.CancellationToken);
        await Task.Delay(Timeout.Infinite, context.CancellationToken);
    }

    public override async Task Each(
        IAsyncStreamReader<Payload> requestStream,
        IServerStreamWriter<Payload> responseStream,
        ServerCallContext context
    )
    {
        if (context.Token() is [_])
        {
            // As xDS does.
            responseStream = new SlicedReplies<Payload>(
                responseStream,
                context,
                static it => it.ToByteArray().Chunk(50_000).Select(static piece => new ReadOnlyMemory<byte>(piece))
            );
        }

        await foreach (var request in requestStream.ReadAllAsync(context.CancellationToken))
        {
            await responseStream.WriteAsync(request, Sending);
        }
    }

    ValueTask<RpcResult<TReply>> IServerLink.CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) => ValueTask.FromResult<RpcResult<TReply>>(RpcError.FromReply("100 % of ä\n"));

    /// <summary>A new connection, for a test that writes frames itself.</summary>
    public Stream Connect()
    {
        var (up, down) = (new Pipe(), new Pipe());
        _served = _server.ServeAsync(new PipeEnd(up.Reader, down.Writer), IPAddress.Loopback, Limit);
        return _connection = new PipeEnd(down.Reader, up.Writer);
    }

    private sealed class OpenContent(byte[] bytes) : HttpContent
    {
        protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
            throw new NotSupportedException();

        protected override async Task SerializeToStreamAsync(
            Stream stream,
            TransportContext? context,
            CancellationToken cancellationToken
        )
        {
            await stream.WriteAsync(bytes, cancellationToken);
            await stream.FlushAsync(cancellationToken);
            await Task.Delay(Timeout.Infinite, cancellationToken);
        }

        protected override bool TryComputeLength(out long length)
        {
            length = 0;
            return false;
        }
    }

    /// <summary>One end of a connection. Only the asynchronous methods are used.</summary>
    private sealed class PipeEnd(PipeReader input, PipeWriter output) : MemoryStream
    {
        private readonly Stream _input = input.AsStream();
        private readonly Stream _output = output.AsStream();

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            _input.ReadAsync(buffer, cancellationToken);

        public override ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        ) => _output.WriteAsync(buffer, cancellationToken);

        protected override void Dispose(bool disposing)
        {
            _output.Dispose();
            base.Dispose(disposing);
        }
    }
}
