using Envoy.Extensions.Filters.Network.TcpProxy.V3;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Tcp;

/// <summary>Where a filter chain sends whole connections. Immutable.</summary>
/// <param name="dialsServerName">Whether a connection with an SNI goes to the cluster of that name.</param>
internal sealed class TcpTable(TcpProxy settings, bool dialsServerName)
{
    public bool DialsServerName => dialsServerName;

    /// <summary>After so long without a byte in either direction, a connection is closed.</summary>
    public TimeSpan IdleTimeout { get; } = settings.IdleTimeout.TimeoutOr(TimeSpan.FromHours(1));

    public IReadOnlyList<AccessLogFormat> Logs { get; } = AccessLogFormat.AllOf(settings.AccessLog);

    public string ClusterOf(string? serverName) =>
        dialsServerName && serverName?.Length > 0 ? serverName : settings.Cluster;
}
