using Microsoft.Extensions.Logging;
using Praetor.Foundation.Network;
using Praetor.Proxy.ExternalAuthorization;
using Praetor.Proxy.Reporting;

namespace Praetor.Proxy;

/// <summary>What all proxies of a process share.</summary>
internal sealed record ProxyServices(TimeProvider Time, ILogger Logger, IWebClient Web, AccessLogWriter AccessLogs)
{
    public TrafficMetrics Metrics { get; } = new(Time);

    public AuthorizerConnections Authorizers { get; } = new();
}
