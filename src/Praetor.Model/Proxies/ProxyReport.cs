using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Proxies;

/// <summary>All proxies that one agent serves or should serve. It replaces the agent's previous report.</summary>
[WireRecord]
public sealed partial record ProxyReport : WriteRequest, IServerRequest
{
    /// <summary>
    /// The largest sum of <see cref="ProxyStatus.Size"/> without traffic: that of about 5,000 proxies. The proxies with
    /// traffic may take as much again.
    /// </summary>
    public const int SizeMax = 2 * 1024 * 1024;

    /// <summary>
    /// The total rate for all agents. Traffic changes constantly, so each agent reports it less often in a large
    /// datacenter.
    /// </summary>
    public const double TrafficReportsPerSecond = 200;

    /// <summary>
    /// How often an unchanged report is sent again, for a new leader. 5,000 agents make 170 calls per second.
    /// </summary>
    public static readonly TimeSpan RepeatInterval = TimeSpan.FromSeconds(30);

    public string Datacenter { get; init; } = "";

    public string Node { get; init; } = "";

    public IReadOnlyList<ProxyStatus>? Proxies { get; init; }
}

/// <summary>The reply of <c>Praetor.ListProxies</c>.</summary>
[WireRecord]
public sealed partial record ReportedProxies : QueryMeta
{
    public IReadOnlyList<ProxyStatus>? Proxies { get; init; }
}
