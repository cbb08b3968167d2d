using Microsoft.AspNetCore.Http;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Upstreams;

/// <summary>
/// Sends one request and reads its response on one HTTP/1.1 connection. It owns the connection until
/// <see cref="EndAsync"/>, and decides whether the connection may be reused.
/// </summary>
// EndAsync disposes of the cancellation source.
#pragma warning disable CA1001
internal sealed class Http1Transfer(
#pragma warning restore CA1001
    Http1Connection connection,
    OutgoingRequest request,
    IHeaderDictionary responseHeaders,
    CancellationToken cancelled
)
{
    private readonly RequestWriter _writer = new(request, connection.Output)
    {
        ClosesConnection =
            connection.IsPlain && request.Body is not null && !OutgoingRequest.ExpectsBody(request.Method),
    };
    private readonly ResponseParser _parser = new(responseHeaders, request.Method == "HEAD");
    private readonly CancellationTokenSource? _upload = request.Body is null
        ? null
        : CancellationTokenSource.CreateLinkedTokenSource(cancelled);
    private readonly CancellationTokenRegistration _abort = cancelled.UnsafeRegister(
        static transport => (transport as Connection)?.Abort(),
        connection.Transport
    );
    private volatile bool _isSent;
    private bool _wasResponseEarly;

    public Http1Connection Connection => connection;

    /// <summary>Completes when the request has been sent, or can no longer be sent. It does not throw.</summary>
    public Task Sending { get; private set; } = Task.CompletedTask;

    /// <summary>
    /// Starts to send the request, and waits for the first byte of the response. Returns false if the connection has
    /// been closed instead.
    /// </summary>
    /// <exception cref="FormatException">A header of the request cannot be sent.</exception>
    public async ValueTask<bool> StartAsync()
    {
        _writer.WriteHead();
        Sending = SendAsync();
        return connection.IdleRead is { } started ? await started : await connection.ReceiveAsync();
    }

    /// <summary>Reads the headers of the final response, and returns its status.</summary>
    public async ValueTask<int> ReadHeadAsync()
    {
        await ReadAsync();
        _wasResponseEarly = !_writer.HasWrittenAll;
        return _parser.Status;
    }

    /// <summary>Returns the next bytes of the body. The result is empty after the head, and at the end.</summary>
    public async ValueTask<ReadOnlyMemory<byte>> ReadAsync()
    {
        ReadOnlyMemory<byte> body;
        while (connection.Parse(_parser, out body) == ResponsePart.Incomplete)
        {
            if (!await connection.ReceiveAsync())
            {
                // Closing the socket for a cancellation can look like a close by the upstream.
                cancelled.ThrowIfCancellationRequested();
                return _parser.EndsWithConnection && request.Body is not { HasFailed: true }
                    ? default(ReadOnlyMemory<byte>)
                    : throw new IOException("the connection was closed");
            }
        }

        return body;
    }

    /// <summary>
    /// Returns true if the connection can serve another request. After anything unusual, this method closes the
    /// connection instead, because the two sides might disagree about where the next message begins.
    /// </summary>
    public async ValueTask<bool> EndAsync()
    {
        await _abort.DisposeAsync();
        var isReusable =
            _isSent
            && !_wasResponseEarly
            && !request.IsWebSocket
            && !_writer.ClosesConnection
            && !(connection.IsPlain && _parser.OmitsAnnouncedBody)
            && _parser.AllowsReuse
            && connection.IsClean
            && !cancelled.IsCancellationRequested;
        if (!isReusable)
        {
            connection.Transport.Abort();
            _upload?.Cancel();
            await Sending;
            connection.Dispose();
        }

        _upload?.Dispose();
        return isReusable;
    }

    private async Task SendAsync()
    {
        try
        {
            await _writer.SendAsync(_upload?.Token ?? CancellationToken.None);
            _isSent = true;
        }
        catch (Exception ended) when (Streams.Connection.HasEnded(ended))
        {
            // If the upstream has closed the connection, it may have responded first. The reader reports the result.
        }
        finally
        {
            if (request.Body is { HasFailed: true })
            {
                // The upstream would wait for the rest of the body.
                connection.Transport.Abort();
            }
        }
    }
}
