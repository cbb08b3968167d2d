using Microsoft.AspNetCore.Http;

namespace Praetor.Proxy.Upstreams;

/// <summary>
/// One request to an upstream host, and its response. The exchange is full duplex: it sends the request body in the
/// background while the caller reads the response.
/// </summary>
/// <remarks>
/// An exchange gets a cancellation token when it is created. Cancelling that token fails all calls in progress.
/// A call that fails throws an exception for which <see cref="Streams.Connection.HasEnded"/> is true. Dispose of the
/// exchange when no call is in progress. Afterwards, the exchange no longer reads the request body.
/// </remarks>
internal interface IExchange : IAsyncDisposable
{
    /// <summary>
    /// Starts to send the request, and returns the status of the final response. The status is 101 if the upstream has
    /// accepted a WebSocket, also with HTTP/2.
    /// </summary>
    /// <param name="responseHeaders">Receives the headers of the response.</param>
    /// <exception cref="Clusters.DialException">The host cannot be reached.</exception>
    /// <exception cref="InvalidResponseException">The response is malformed or too large.</exception>
    /// <exception cref="RefusedStreamException">The upstream has not processed the request.</exception>
    /// <exception cref="FormatException">A header of the request cannot be sent.</exception>
    ValueTask<int> SendAsync(IHeaderDictionary responseHeaders);

    /// <summary>
    /// Returns the next bytes of the response body or the WebSocket, which stay valid until the next call. The result
    /// is empty at the end.
    /// </summary>
    ValueTask<ReadOnlyMemory<byte>> ReadAsync();

    /// <summary>Sends bytes on a WebSocket. It may run at the same time as <see cref="ReadAsync"/>.</summary>
    ValueTask WriteAsync(ReadOnlyMemory<byte> bytes);

    /// <summary>
    /// Ends the sending half of a WebSocket, and waits until the upstream has received what was sent.
    /// </summary>
    Task EndSendingAsync();

    /// <summary>Adds the trailers of the response to a dictionary, after the body has been read to its end.</summary>
    void CopyTrailersTo(IHeaderDictionary trailers);
}

/// <summary>An upstream has sent something that is not a valid response to the request.</summary>
internal sealed class InvalidResponseException(string message) : IOException(message);

/// <summary>An HTTP/2 upstream has rejected a request without processing it (RFC 9113, section 8.7).</summary>
internal sealed class RefusedStreamException() : IOException("the upstream refused the stream");

/// <summary>An HTTP/2 upstream has aborted one request, and has kept its connection.</summary>
internal sealed class ResetStreamException(int errorCode)
    : IOException($"it reset the HTTP/2 stream with the error code {errorCode}");
