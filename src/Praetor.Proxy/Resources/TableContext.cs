using Praetor.Proxy.Clusters;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Tls;

namespace Praetor.Proxy.Resources;

/// <summary>What the tables of one message from the agent are built with.</summary>
/// <param name="ClusterOf">Finds a cluster that is in force at the time of the call.</param>
internal sealed record TableContext(
    ProxyServices Services,
    ProxyLog Log,
    TlsMaterials Tls,
    Func<string, UpstreamCluster?> ClusterOf
);
