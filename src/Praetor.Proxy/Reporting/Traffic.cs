using Praetor.Proxy.Clusters;
using Praetor.Proxy.Http;
using Praetor.Proxy.Listeners;

namespace Praetor.Proxy.Reporting;

/// <summary>The record of one TCP connection or one request, for access logs and metrics.</summary>
internal class Traffic(Downstream downstream, TimeProvider time)
{
    private readonly long _began = time.GetTimestamp();

    public Downstream Downstream => downstream;

    public TimeSpan Duration => time.GetElapsedTime(_began);

    public DateTimeOffset StartTime => time.GetUtcNow() - Duration;

    /// <summary>The upstream cluster; null if the traffic was not routed.</summary>
    public UpstreamCluster? Cluster { get; set; }

    /// <summary>The host of the last attempt; null if there was no attempt.</summary>
    public Host? Host { get; set; }

    /// <summary>The bytes from the client. For HTTP, only the request body counts.</summary>
    public long BytesReceived { get; set; }

    /// <summary>
    /// The bytes sent to the client. For HTTP, only the response body counts, and only if the response is logged or
    /// throttled.
    /// </summary>
    public long BytesSent { get; set; }

    /// <summary>Null unless the proxy itself has responded to the traffic or terminated it.</summary>
    public LocalReply? Failure { get; set; }

    /// <summary>Whether <see cref="CallCounts"/> has already counted this traffic.</summary>
    public bool IsCounted { get; set; }
}
