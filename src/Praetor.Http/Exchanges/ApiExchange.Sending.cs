using System.Buffers;
using System.IO.Pipelines;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Connections;
using Praetor.Http.Serving;
using Praetor.Model.Json;

namespace Praetor.Http.Exchanges;

// Sends the bytes of a response. However slowly a client reads, its connection holds at most one part here, plus the
// bytes in flight in DirectOutput. A record that is longer than a part is encoded whole, and counts against the memory
// budget until the request ends.
internal sealed partial class ApiExchange
{
    /// <summary>As in Consul, shorter responses are not compressed.</summary>
    private const int GzipLengthMin = 1400;

    /// <summary>A longer response is sent in parts, without Content-Length.</summary>
    private const int PartLength = 64 * 1024;

    /// <summary>
    /// The most bytes for one write to the connection's output, which copies them. A slice and the headers fit in 64
    /// KiB.
    /// </summary>
    private const int SliceLength = 60 * 1024;

    /// <summary>How long a client may take for a slice.</summary>
    private static readonly TimeSpan StallMax = TimeSpan.FromSeconds(30);

    private readonly ResponseBuffer _buffer;
    private GzipEncoder? _gzip;
    private volatile Task? _latestWrite;

    /// <summary>Begins a JSON response that the caller writes itself, for responses with large single values.</summary>
    public Utf8JsonWriter BeginJson()
    {
        var json = IsIndented ? _pretty ??= new Utf8JsonWriter(_buffer, GoJson.Pretty) : _compact;
        json.Reset();
        return json;
    }

    /// <summary>Whether enough is written that <see cref="SendPartAsync(Utf8JsonWriter)"/> should send it.</summary>
    public bool IsFull(Utf8JsonWriter json) => json.BytesPending + _buffer.Length >= PartLength;

    /// <summary>Sends what is written so far, and waits until the client has room for it.</summary>
    public ValueTask SendPartAsync(Utf8JsonWriter json)
    {
        json.Flush();
        return SendPartAsync();
    }

    /// <summary>Ends a JSON response, and sends the remaining bytes.</summary>
    public ValueTask EndJsonAsync(Utf8JsonWriter json, int status = 200, string contentType = Json)
    {
        json.Flush();
        if (IsIndented)
        {
            _buffer.GetSpan(1)[0] = (byte)'\n';
            _buffer.Advance(1);
        }

        return HasStarted ? SendLastPartAsync() : SendBufferAsync(status, contentType);
    }

    /// <summary>
    /// Begins a streamed response of unknown length, such as a snapshot or a log. It is not compressed, and each flush
    /// is sent at once.
    /// </summary>
    public Stream OpenResponse(int status, string? contentType)
    {
        _response.StatusCode = status;
        _response.Headers.ContentType = contentType;
        return _body.Stream;
    }

    /// <summary>Begins a response of server-sent events. It is neither compressed nor indented.</summary>
    public Task OpenEventsAsync()
    {
        _response.Headers.ContentType = "text/event-stream";
        _response.Headers.CacheControl = "no-store";

        // Without this header, nginx holds the events back until its buffer is full.
        _response.Headers["X-Accel-Buffering"] = "no";
        return _body.StartAsync(Aborted);
    }

    /// <summary>Begins an event, and returns the writer for its data.</summary>
    public Utf8JsonWriter BeginEvent(ReadOnlySpan<byte> name)
    {
        _buffer.Write("event: "u8);
        _buffer.Write(name);
        _buffer.Write("\ndata: "u8);
        _compact.Reset();
        return _compact;
    }

    /// <summary>The ID comes last, so that a client cannot take it from an event whose data is incomplete.</summary>
    public void EndEvent(string? id)
    {
        _compact.Flush();
        if (id is not null)
        {
            _buffer.Write("\nid: "u8);
            Encoding.UTF8.GetBytes(id, _buffer);
        }

        _buffer.Write("\n\n"u8);
    }

    /// <summary>Sends the written events, and frees their memory while the stream waits.</summary>
    public async ValueTask SendEventsAsync()
    {
        await SendPartAsync();
        _buffer.Release();
        ReleaseReply();
    }

    /// <summary>Responds with encoded JSON that several clients share.</summary>
    public ValueTask RespondWithSharedAsync(SharedResponse response)
    {
        _response.StatusCode = 200;
        _response.Headers.ContentType = Json;
        if (response.Json.Length >= GzipLengthMin && AcceptEncoding.TakesGzip(RequestHeaders.AcceptEncoding))
        {
            _response.Headers.ContentEncoding = "gzip";
            return WriteAsync(response.Gzip);
        }

        _response.Headers.ContentLength = response.Json.Length;
        return WriteAsync(response.Json);
    }

    /// <summary>Responds with compressed bytes. The client must accept gzip.</summary>
    public ValueTask RespondWithGzipAsync(ReadOnlyMemory<byte> compressed, string contentType)
    {
        _response.StatusCode = 200;
        _response.Headers.ContentType = contentType;
        _response.Headers.ContentEncoding = "gzip";
        _response.Headers.ContentLength = compressed.Length;
        return WriteAsync(compressed);
    }

    private ValueTask SendBufferAsync(int status, string contentType) =>
        SendAsync(status, contentType, _buffer.Written);

    private ValueTask SendAsync(int status, string contentType, ReadOnlyMemory<byte> bytes)
    {
        _response.StatusCode = status;
        _response.Headers.ContentType = contentType;
        if (bytes.Length >= GzipLengthMin && TryCompress())
        {
            return SendCompressedAsync(bytes);
        }

        _response.Headers.ContentLength = bytes.Length;
        return WriteAsync(bytes);
    }

    private async ValueTask SendCompressedAsync(ReadOnlyMemory<byte> bytes)
    {
        while (bytes.Length > 0)
        {
            var slice = bytes[..Math.Min(bytes.Length, SliceLength)];
            await WriteAsync(_gzip!.Encode(slice.Span)); // TryCompress set it.
            bytes = bytes[slice.Length..];
        }

        await WriteAsync(_gzip!.Finish()); // The same.
    }

    private async ValueTask SendPartAsync()
    {
        if (!HasStarted)
        {
            _response.Headers.ContentType = Json;
            TryCompress();
        }

        await WriteAsync(_gzip is null ? _buffer.Written : _gzip.Encode(_buffer.Written.Span));
        _buffer.Restart();
    }

    private async ValueTask SendLastPartAsync()
    {
        await SendPartAsync();
        if (_gzip is not null)
        {
            await WriteAsync(_gzip.Finish());
        }
    }

    private bool TryCompress()
    {
        if (AcceptEncoding.TakesGzip(RequestHeaders.AcceptEncoding))
        {
            _gzip = GzipEncoder.TryCreate();
        }

        if (_gzip is null)
        {
            return false;
        }

        _response.Headers.ContentEncoding = "gzip";
        return true;
    }

    private ValueTask WriteAsync(ReadOnlyMemory<byte> bytes) =>
        bytes.Length <= ConnectionMemory.BlockLength
            ? SentAsync(_body.Writer.WriteAsync(bytes, Aborted))
            : WriteSlicesAsync(bytes);

    /// <summary>
    /// Asks for one buffer for each slice. Kestrel's own write would rent, fill and pin sixteen blocks for it.
    /// </summary>
    private async ValueTask WriteSlicesAsync(ReadOnlyMemory<byte> bytes)
    {
        await _body.StartAsync(Aborted);
        while (bytes.Length > 0)
        {
            var buffer = _body.Writer.GetMemory(Math.Min(bytes.Length, SliceLength));
            var length = Math.Min(bytes.Length, buffer.Length);
            bytes[..length].CopyTo(buffer);
            _body.Writer.Advance(length);
            bytes = bytes[length..];
            await SentAsync(_body.Writer.FlushAsync(Aborted));
        }
    }

    /// <summary>Waits for a write, and disconnects a client that has stalled.</summary>
    /// <remarks>
    /// Kestrel's minimum data rate is not enough, because it counts the megabytes that the kernel has buffered.
    /// </remarks>
    private ValueTask SentAsync(ValueTask<FlushResult> write) =>
        write.IsCompletedSuccessfully ? ValueTask.CompletedTask : WaitForClientAsync(write);

    private async ValueTask WaitForClientAsync(ValueTask<FlushResult> write)
    {
        var written = write.AsTask();
        _latestWrite = written;
        _responseClaim?.BeginTransfer(AbortIfClientIsBehind);
        await ((Task)written)
            .WaitAsync(StallMax)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        if (written.IsCompleted)
        {
            await written;
            return;
        }

        Abort();

        // A TLS stream must not be used again, even to close it, while a write is under way.
        await ((Task)written).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        throw new ConnectionResetException("the client does not read its response");
    }

    /// <summary>A response that waits for the agent's own processors is not its client's fault.</summary>
    private void AbortIfClientIsBehind()
    {
        if (_latestWrite is { IsCompleted: false })
        {
            Abort();
        }
    }

    private void ReleaseResponse()
    {
        ReleaseClaims();
        _buffer.Release();
        _gzip?.Dispose();
        _gzip = null;
    }
}
