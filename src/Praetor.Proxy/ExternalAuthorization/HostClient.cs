using System.Net;
using System.Text;
using Praetor.Certificates.Connections;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Upstreams;

namespace Praetor.Proxy.ExternalAuthorization;

/// <summary>
/// .NET's HTTP client on the connections that clusters dial. It carries the calls to authorization services. The
/// client is created for the first request. Any thread may call it.
/// </summary>
internal sealed class HostClient : IDisposable
{
    private static readonly HttpRequestOptionsKey<Host> HostOption = new("host");

    // The host gets the path that the intentions have seen, byte for byte.
    private static readonly UriCreationOptions Unchanged = new()
    {
        DangerousDisablePathAndQueryCanonicalization = true,
    };

    private readonly Lazy<HttpMessageInvoker> _client = new(NewClient);

    /// <summary>
    /// Sends a request in exactly its HTTP version, and returns when the response headers have arrived.
    /// </summary>
    /// <param name="target">The path and the query string.</param>
    /// <exception cref="HttpRequestException">
    /// The request has failed. The inner exception is a <see cref="DialException"/> if the host cannot be reached.
    /// </exception>
    public Task<HttpResponseMessage> SendAsync(
        Host host,
        string target,
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        request.RequestUri = new Uri(host.Origin + target, Unchanged);
        request.VersionPolicy = HttpVersionPolicy.RequestVersionExact;
        request.Options.Set(HostOption, host);
        return _client.Value.SendAsync(request, cancellationToken);
    }

    public void Dispose()
    {
        if (_client.IsValueCreated)
        {
            _client.Value.Dispose();
        }
    }

    /// <summary>The client's URLs have the scheme <c>http</c>, because the cluster's dialer does the TLS.</summary>
    private static HttpMessageInvoker NewClient()
    {
        var handler = OutgoingHttp.CreateDirectTransport();
        handler.AutomaticDecompression = DecompressionMethods.None;
        handler.EnableMultipleHttp2Connections = true;
        handler.PooledConnectionIdleTimeout = UpstreamClient.IdleTimeMax;
        handler.RequestHeaderEncodingSelector = static (_, _) => Encoding.Latin1;
        handler.ResponseHeaderEncodingSelector = static (_, _) => Encoding.Latin1;
        handler.ConnectCallback = ConnectAsync;
        return new HttpMessageInvoker(handler);
    }

    private static async ValueTask<Stream> ConnectAsync(
        SocketsHttpConnectionContext context,
        CancellationToken cancellationToken
    )
    {
        var host = context.InitialRequestMessage.Options.TryGetValue(HostOption, out var given)
            ? given
            : throw new InvalidOperationException("A request names no host.");
        return (await host.Cluster.Dialer.DialAsync(host.Address, cancellationToken)).Stream;
    }
}
