using Envoy.Extensions.Filters.Network.TcpProxy.V3;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Tcp;

/// <summary>The compiled TCP proxy settings of a filter chain. Immutable.</summary>
/// <param name="dialsServerName">Whether a connection with an SNI goes to the cluster of that name.</param>
internal sealed class TcpTable(TcpProxy settings, bool dialsServerName)
{
    public bool DialsServerName => dialsServerName;

    /// <summary>
    /// A connection is closed after this long without a byte in either direction. Unlike Envoy, which closes it after
    /// an hour, the proxy has no timeout by default. TCP keep-alive detects a peer that has vanished.
    /// </summary>
    public TimeSpan IdleTimeout { get; } = settings.IdleTimeout.TimeoutOr(Timeout.InfiniteTimeSpan);

    public IReadOnlyList<AccessLogFormat> Logs { get; } = AccessLogFormat.CompileAll(settings.AccessLog);

    public string ChooseCluster(string? serverName) =>
        dialsServerName && serverName?.Length > 0 ? serverName : settings.Cluster;
}
