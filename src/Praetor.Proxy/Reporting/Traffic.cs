using Praetor.Proxy.Clusters;
using Praetor.Proxy.Http;
using Praetor.Proxy.Listeners;

namespace Praetor.Proxy.Reporting;

/// <summary>What has happened to one TCP connection, or to one request: the input of access logs and metrics.</summary>
internal class Traffic(Downstream downstream, TimeProvider time)
{
    private readonly long _began = time.GetTimestamp();

    public Downstream Downstream => downstream;

    public TimeSpan Duration => time.GetElapsedTime(_began);

    public DateTimeOffset StartTime => time.GetUtcNow() - Duration;

    /// <summary>Where it was routed; null if it was not.</summary>
    public UpstreamCluster? Cluster { get; set; }

    /// <summary>That of the last attempt; null if there was none.</summary>
    public Host? Host { get; set; }

    /// <summary>From the client. Of a request, only the body counts.</summary>
    public long BytesReceived { get; set; }

    /// <summary>To the client. Of an answer, only the body counts, and only if there is an access log.</summary>
    public long BytesSent { get; set; }

    /// <summary>Null unless the proxy has answered or ended it itself.</summary>
    public LocalReply? Failure { get; set; }

    /// <summary>Whether it is in the <see cref="CallCounts"/> already.</summary>
    public bool IsCounted { get; set; }
}
