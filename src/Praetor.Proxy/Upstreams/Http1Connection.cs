using System.Buffers;
using System.IO.Pipelines;
using System.Net.Security;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Upstreams;

/// <summary>
/// An HTTP/1.1 connection to an upstream host, with its buffers. It belongs either to one exchange or to the pool. It
/// holds no buffer while it waits for bytes and has nothing to send.
/// </summary>
internal sealed class Http1Connection(Connection transport) : IDisposable
{
    /// <summary>The size in bytes of a buffer for reading or writing, which is two TLS records.</summary>
    public const int BufferLength = 32 * 1024;

    private static readonly StreamPipeReaderOptions Reading = new(bufferSize: BufferLength, useZeroByteReads: true);
    private static readonly StreamPipeWriterOptions Writing = new(minimumBufferSize: BufferLength);

    private readonly PipeReader _input = PipeReader.Create(transport.Stream, Reading);
    private ReadOnlySequence<byte> _unparsed;
    private bool _hasEnded;

    public Connection Transport => transport;

    /// <summary>
    /// Whether the connection has no TLS. It then leads to an application and not to another proxy. An application may
    /// mishandle rare messages, and a new connection to it is cheap.
    /// </summary>
    public bool IsPlain => transport.Stream is not SslStream;

    public PipeWriter Output { get; } = PipeWriter.Create(transport.Stream, Writing);

    /// <summary>
    /// Whether the upstream has sent nothing beyond what was parsed, and has not closed the connection.
    /// </summary>
    public bool IsClean => _unparsed.IsEmpty && !_hasEnded;

    /// <summary>
    /// The <see cref="ReceiveAsync"/> that the pool has started, and that the next exchange awaits. Null for a new
    /// connection.
    /// </summary>
    public Task<bool>? IdleRead { get; set; }

    /// <summary>Gives the received bytes to a parser. The body stays valid until <see cref="ReceiveAsync"/>.</summary>
    public ResponsePart Parse(ResponseParser parser, out ReadOnlyMemory<byte> body) =>
        parser.Read(ref _unparsed, out body);

    /// <summary>Waits for more bytes. Returns false if the upstream has closed the connection.</summary>
    public async ValueTask<bool> ReceiveAsync()
    {
        var lengthBefore = _unparsed.Length;
        _input.AdvanceTo(_unparsed.Start, _unparsed.End);
        _unparsed = default;
        var received = await _input.ReadAsync(CancellationToken.None);
        (_unparsed, _hasEnded) = (received.Buffer, received.IsCompleted);
        return _unparsed.Length > lengthBefore;
    }

    // The pipes are not completed, because a read may still be in progress. The garbage collector frees their buffers.
    public void Dispose() => transport.Dispose();
}
