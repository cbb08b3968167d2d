using Praetor.Proxy.Clusters;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Upstreams.Http2;

namespace Praetor.Proxy.Upstreams;

/// <summary>Owns the HTTP connections of one proxy to its upstream hosts. Any thread may call it.</summary>
internal sealed class UpstreamClient(ProxyLog log, TimeProvider time) : IDisposable
{
    /// <summary>
    /// How long an idle connection stays open, also to a host that has been removed. Many load balancers close a
    /// connection after 60 s.
    /// </summary>
    public static readonly TimeSpan IdleTimeMax = TimeSpan.FromSeconds(55);

    private readonly Http1Pool _http1 = new(time);
    private readonly Http2Pool _http2 = new(log, time);

    /// <summary>Creates an exchange, which has not sent anything yet.</summary>
    /// <param name="cancelled">Fails the exchange.</param>
    public IExchange NewExchange(OutgoingRequest request, Host host, bool speaksHttp2, CancellationToken cancelled) =>
        speaksHttp2
            ? new Http2Exchange(request, host, _http2, cancelled)
            : new Http1Exchange(request, host, _http1, time, cancelled);

    public void Dispose()
    {
        _http1.Dispose();
        _http2.Dispose();
    }
}
