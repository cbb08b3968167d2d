using System.Net;
using Praetor.Proxy.Clusters;

namespace Praetor.Proxy.ExternalAuthorization;

/// <summary>
/// The pooled connections from a process to its authorization services. Any thread may use it.
/// </summary>
internal sealed class AuthorizerConnections : IDisposable
{
    private readonly HostClient _client = new();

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

        request.Version = host.Cluster.SpeaksHttp2(clientDoes: false) ? HttpVersion.Version20 : request.Version;
        host.Enter();
        try
        {
            // A client may be able to provoke a status 500, which must not eject the instance for all clients.
            var response = await _client.SendAsync(host, target, request, cancellationToken);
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

    public void Dispose() => _client.Dispose();
}
