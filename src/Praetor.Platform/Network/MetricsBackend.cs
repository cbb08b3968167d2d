using Praetor.Certificates.Connections;

namespace Praetor.Platform.Network;

/// <summary>The HTTP client of the web UI's metrics proxy. It is created by the first request.</summary>
public static class MetricsBackend
{
    // A chart's data is some kilobytes. A larger or slower response fails, and further requests wait for a connection.
    private const int ResponseBytesMax = 8 * 1024 * 1024;
    private const int ConnectionsMax = 8;
    private static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(30);

    private static readonly Lazy<HttpClient> Client = new(static () =>
    {
        // A redirect would send the configured headers to a place that the operator did not name. With HTTP/2, the
        // limit of connections would not limit the requests.
        var handler = new OutgoingHttp(TlsClient.Default) { Redirects = RedirectPolicy.None, OffersHttp2 = false };
        handler.Transport.MaxConnectionsPerServer = ConnectionsMax;
        return new HttpClient(handler) { MaxResponseContentBufferSize = ResponseBytesMax, Timeout = ResponseTimeMax };
    });

    /// <summary>Sends a GET and reads the whole response.</summary>
    /// <exception cref="HttpRequestException">No complete response arrived within the limits.</exception>
    public static async Task<HttpResponseMessage> GetAsync(
        Uri url,
        IReadOnlyList<KeyValuePair<string, string>> headers,
        CancellationToken cancellationToken
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, url);
        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        try
        {
            return await Client.Value.SendAsync(request, cancellationToken);
        }
        catch (OperationCanceledException timeout) when (!cancellationToken.IsCancellationRequested)
        {
            throw new HttpRequestException("timeout", timeout);
        }
    }
}
