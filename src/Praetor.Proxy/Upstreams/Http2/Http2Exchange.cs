using System.Buffers;
using System.Globalization;
using Microsoft.AspNetCore.Http;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Http;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Upstreams.Http2;

/// <summary>An exchange on one HTTP/2 stream.</summary>
internal sealed class Http2Exchange(OutgoingRequest request, Host host, Http2Pool pool, CancellationToken cancelled)
    : IExchange
{
    private readonly Http2Stream _stream = new(request.Charge);
    private Http2Connection? _connection;
    private CancellationTokenRegistration _abort;
    private CancellationTokenSource? _upload;
    private Task _uploading = Task.CompletedTask;
    private byte[]? _buffer;

    private Http2Connection Current =>
        _connection ?? throw new InvalidOperationException("The request has not been sent.");

    public async ValueTask<int> SendAsync(IHeaderDictionary responseHeaders)
    {
        using (var headers = new HeaderBlock())
        {
            AddHeaders(headers);
            var head = new Http2RequestHead(
                headers,
                request is { Body: null, IsWebSocket: false },
                request.IsWebSocket
            );
            _connection = await pool.OpenAsync(host, _stream, head, cancelled);
        }

        _abort = cancelled.UnsafeRegister(static self => (self as Http2Exchange)?.Cancel(), this);
        if (request.Body is { } body)
        {
            _upload = new CancellationTokenSource();
            _uploading = UploadAsync(body, _upload.Token);
        }

        while (MustWait(static it => it.Status != 0, out var arrival))
        {
            await arrival;
        }

        Copy(_stream.Headers, responseHeaders);
        if (request.IsWebSocket && _stream.Status == StatusCodes.Status200OK)
        {
            responseHeaders.Upgrade = "websocket";
            return StatusCodes.Status101SwitchingProtocols;
        }

        return _stream.Status;
    }

    public async ValueTask<ReadOnlyMemory<byte>> ReadAsync()
    {
        // A stream that waits for its next message holds no buffer.
        ReturnBuffer();
        while (MustWait(static it => it.Body.Length > 0, out var arrival))
        {
            await arrival;
        }

        lock (Current.Gate)
        {
            var lengthMax = request.Charge?.BufferLength ?? Http1Connection.BufferLength;
            _buffer = ArrayPool<byte>.Shared.Rent(Math.Min(_stream.Body.Length, lengthMax));
            return _buffer.AsMemory(0, Current.Session.TakeBody(_stream, _buffer));
        }
    }

    public ValueTask WriteAsync(ReadOnlyMemory<byte> bytes)
    {
        lock (Current.Gate)
        {
            return new(Current.Session.WriteAsync(_stream, bytes));
        }
    }

    // Each write has been queued, and resetting the stream leaves the connection open.
    public Task EndSendingAsync() => Task.CompletedTask;

    public void CopyTrailersTo(IHeaderDictionary trailers) => Copy(_stream.Trailers, trailers);

    public async ValueTask DisposeAsync()
    {
        if (_connection is null)
        {
            return;
        }

        await _abort.DisposeAsync();
        Cancel();
        _upload?.Cancel();
        ReturnBuffer();

        // The stream has closed, so the connection no longer touches it.
        _stream.Release();
        await _uploading;
        _upload?.Dispose();
    }

    private void AddHeaders(HeaderBlock headers)
    {
        headers.Add(":method", request.IsWebSocket ? "CONNECT" : request.Method);
        headers.Add(":scheme", "http");
        if (request.Authority.Length > 0)
        {
            headers.Add(":authority", request.Authority);
        }

        headers.Add(":path", request.Target);
        if (request.IsWebSocket)
        {
            // RFC 8441, section 5.
            headers.Add(":protocol", "websocket");
        }
        else if (request.Length is { } length)
        {
            headers.Add("content-length", length.ToString(CultureInfo.InvariantCulture));
        }

        foreach (var (name, value) in request.ForwardedHeaders(joinsValues: false))
        {
            headers.Add(name, value);
        }
    }

    private async Task UploadAsync(RequestBody body, CancellationToken cancellationToken)
    {
        try
        {
            await new Http2Upload(request, body, Current, _stream).RunAsync(cancellationToken);
        }
        catch (Exception failure) when (Connection.HasEnded(failure) || failure is FormatException)
        {
            // The reader reports this failure, unless the stream has already closed for another reason.
            lock (Current.Gate)
            {
                Current.Session.Reset(_stream, failure);
            }
        }
        catch
        {
            Cancel();
            throw;
        }
    }

    /// <summary>
    /// Returns false if the condition holds or the response is complete. It throws the stream's failure.
    /// </summary>
    private bool MustWait(Func<Http2Stream, bool> hasArrived, out Task arrival)
    {
        cancelled.ThrowIfCancellationRequested();
        arrival = Task.CompletedTask;
        lock (Current.Gate)
        {
            if (hasArrived(_stream) || _stream is { IsClosed: true, Failure: null })
            {
                return false;
            }

            arrival = _stream.Failure is { } failure ? throw failure : _stream.WaitForArrivalAsync();
            return true;
        }
    }

    private void Cancel()
    {
        lock (Current.Gate)
        {
            // Most streams have closed by now, and need no exception.
            if (!_stream.IsClosed)
            {
                Current.Session.Reset(_stream, new OperationCanceledException());
            }
        }
    }

    private static void Copy(List<(string Name, string Value)>? from, IHeaderDictionary to)
    {
        foreach (var (name, value) in from ?? [])
        {
            ResponseHeaders.Add(to, name, value);
        }
    }

    private void ReturnBuffer()
    {
        if (_buffer is { } buffer)
        {
            _buffer = null;
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }
}
