using System.Buffers;
using System.Net;
using System.Net.Http.Headers;
using Microsoft.AspNetCore.Http;
using Praetor.Proxy.Clusters;

namespace Praetor.Proxy.Upstreams;

/// <summary>An exchange on one HTTP/2 stream of .NET's HTTP client, which is full duplex for that version.</summary>
internal sealed class Http2Exchange(OutgoingRequest request, Host host, HostClient client, CancellationToken cancelled)
    : IExchange
{
    // The default size of a frame (RFC 9113, section 4.2).
    private const int BufferLength = 16 * 1024;

    // RFC 9113, section 7.
    private const long RefusedStream = 7;

    private readonly CancellationTokenSource _ended = CancellationTokenSource.CreateLinkedTokenSource(cancelled);
    private readonly HttpRequestMessage _message = new();
    private Http2RequestContent? _content;
    private HttpResponseMessage? _response;
    private Stream _stream = Stream.Null;
    private byte[]? _buffer;

    public async ValueTask<int> SendAsync(IHeaderDictionary responseHeaders)
    {
        FillMessage();
        try
        {
            _response = await client.SendAsync(host, request.Target, _message, _ended.Token);
            _stream = await _response.Content.ReadAsStreamAsync(_ended.Token);
        }
        catch (HttpRequestException failure)
        {
            throw Translate(failure);
        }

        Copy(_response.Headers, responseHeaders);
        Copy(_response.Content.Headers, responseHeaders);
        if (request.IsWebSocket && _response.StatusCode == HttpStatusCode.OK)
        {
            responseHeaders.Upgrade = "websocket";
            return StatusCodes.Status101SwitchingProtocols;
        }

        return _response.StatusCode >= HttpStatusCode.OK
            ? (int)_response.StatusCode
            : throw new InvalidResponseException("its status is not allowed in HTTP/2");
    }

    public async ValueTask<ReadOnlyMemory<byte>> ReadAsync()
    {
        // A stream that waits for its next message holds no buffer. An empty read completes when bytes have arrived.
        ReturnBuffer();
        _ = await _stream.ReadAsync(Memory<byte>.Empty, _ended.Token);
        _buffer = ArrayPool<byte>.Shared.Rent(BufferLength);
        return _buffer.AsMemory(0, await _stream.ReadAsync(_buffer, _ended.Token));
    }

    public async ValueTask WriteAsync(ReadOnlyMemory<byte> bytes)
    {
        await _stream.WriteAsync(bytes, _ended.Token);
        await _stream.FlushAsync(_ended.Token);
    }

    // Each write has been flushed, and resetting the stream leaves the connection open.
    public Task EndSendingAsync() => Task.CompletedTask;

    public void CopyTrailersTo(IHeaderDictionary trailers)
    {
        if (_response is not null)
        {
            Copy(_response.TrailingHeaders, trailers);
        }
    }

    public async ValueTask DisposeAsync()
    {
        _ended.Cancel();
        _response?.Dispose();
        await _stream.DisposeAsync();
        if (_content is not null)
        {
            await _content.StopAsync();
            _content.Dispose();
        }

        _message.Dispose();
        _ended.Dispose();
        ReturnBuffer();
    }

    private static void Copy(HttpHeaders from, IHeaderDictionary to)
    {
        foreach (var (name, values) in from.NonValidated)
        {
            foreach (var value in values)
            {
                ResponseHeaders.Add(to, name, value);
            }
        }
    }

    private void FillMessage()
    {
        _message.Method = request.IsWebSocket ? HttpMethod.Connect : HttpMethod.Parse(request.Method);
        _message.Version = HttpVersion.Version20;

        // For a host that it cannot parse, .NET's client would send the name of its pool. This setter throws instead.
        _message.Headers.Host = request.Authority;
        if (request.IsWebSocket)
        {
            // RFC 8441, section 5.
            _message.Headers.Protocol = "websocket";
        }
        else if (request.Body is { } body)
        {
            _message.Content = _content = new Http2RequestContent(body, _ended.Token);
        }
        else if (request.Length is not null)
        {
            _message.Content = new ByteArrayContent([]);
        }

        foreach (var (name, value) in request.ForwardedHeaders())
        {
            // .NET keeps headers such as Content-Type with the content.
            if (!_message.Headers.TryAddWithoutValidation(name, value) && !request.IsWebSocket)
            {
                (_message.Content ??= new ByteArrayContent([])).Headers.TryAddWithoutValidation(name, value);
            }
        }
    }

    private IOException Translate(HttpRequestException failure)
    {
        if (failure.InnerException is DialException unreachable)
        {
            return unreachable;
        }

        if (
            _content is { WasRequestedAgain: true }
            || failure.GetBaseException() is HttpProtocolException { ErrorCode: RefusedStream }
        )
        {
            return new RefusedStreamException();
        }

        return
            failure.HttpRequestError is HttpRequestError.InvalidResponse or HttpRequestError.ConfigurationLimitExceeded
            ? new InvalidResponseException("it is malformed, or its headers are too large")
            : new IOException(failure.Message, failure);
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
