using System.Net;
using System.Text;
using Praetor.Certificates.Connections;
using Praetor.Proxy.Clusters;

namespace Praetor.Proxy.ExternalAuthorization;

/// <summary>
/// The pooled connections from a process to its authorization services. The pool is created for the first check, and
/// lasts as long as the process. Any thread may use it.
/// </summary>
internal sealed class AuthorizerConnections
{
    private static readonly HttpRequestOptionsKey<Host> HostOption = new("authorizer");

    // Also how long the connections to a host that is gone stay open.
    private static readonly TimeSpan IdleTimeMax = TimeSpan.FromSeconds(55);

    // The services get the path that the application gets, byte for byte.
    private static readonly UriCreationOptions Unchanged = new()
    {
        DangerousDisablePathAndQueryCanonicalization = true,
    };

    private readonly Lazy<HttpMessageInvoker> _client = new(NewClient);

    /// <summary>Sends a request to a host of the cluster, and returns when the response headers have arrived.</summary>
    /// <param name="cluster">Null if the proxy has not received the service's cluster.</param>
    /// <param name="target">The path and the query string.</param>
    /// <exception cref="HttpRequestException">No host is available, or the host has not responded.</exception>
    public async Task<HttpResponseMessage> SendAsync(
        UpstreamCluster? cluster,
        string target,
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var host =
            cluster?.Choose(hash: null, redirectedFrom: null)
            ?? throw new HttpRequestException("it has no healthy instance");
        using var lease = host.Cluster.Breaker.AdmitRequest();
        if (!lease.IsAcquired)
        {
            throw new HttpRequestException("it has reached its limit of concurrent requests");
        }

        request.RequestUri = new Uri(host.Origin + target, Unchanged);
        request.Version = host.Cluster.SpeaksHttp2(clientDoes: false) ? HttpVersion.Version20 : request.Version;
        request.VersionPolicy = HttpVersionPolicy.RequestVersionExact;
        request.Options.Set(HostOption, host);
        host.Enter();
        try
        {
            // A client may be able to provoke a status 500, which must not eject the instance for all clients.
            var response = await _client.Value.SendAsync(request, cancellationToken);
            host.Cluster.Report(host, hasFailed: false);
            return response;
        }
        catch (HttpRequestException failure) when (failure.InnerException is DialException)
        {
            host.Cluster.Report(host, hasFailed: true);
            throw;
        }
        finally
        {
            host.Leave();
        }
    }

    private static HttpMessageInvoker NewClient()
    {
        // The URLs say http, because the cluster's dialer performs the TLS handshake.
        var handler = TlsClient.Default.Handler();
        handler.UseProxy = false;
        handler.UseCookies = false;
        handler.AllowAutoRedirect = false;
        handler.ActivityHeadersPropagator = null;
        handler.EnableMultipleHttp2Connections = true;
        handler.PooledConnectionIdleTimeout = IdleTimeMax;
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
