using Praetor.Proxy.Authorization;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Tls;

namespace Praetor.Proxy.Resources;

/// <summary>The dependencies for compiling the resources of one xDS response.</summary>
/// <param name="FindCluster">Finds the cluster that is active at the time of the call.</param>
internal sealed record TableContext(
    ProxyServices Services,
    ProxyLog Log,
    TlsMaterials Tls,
    Func<string, UpstreamCluster?> FindCluster
)
{
    /// <summary>The JWT keys of the listener that is being compiled.</summary>
    public RemoteKeySets KeySets { get; init; } = new(previous: null);
}
