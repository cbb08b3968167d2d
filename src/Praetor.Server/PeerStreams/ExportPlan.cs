using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Names;
using Praetor.Mesh.Spiffe;
using Praetor.Model.Catalog;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// The service resources that are sent to one peer, and the data for their synthetic proxies, in one version of the
/// state. Pure.
/// </summary>
internal sealed class ExportPlan
{
    private readonly Dictionary<string, (string Service, PeeringServiceMeta Identity)> _proxies = new(
        NameCase.Comparer
    );

    private readonly IReadOnlyList<CheckServiceNode> _gateways = [];
    private readonly (long Epoch, ulong Index) _entriesVersion;

    /// <param name="view">The state.</param>
    /// <param name="watch">
    /// Records what the plan depends on. That does not include the instances of the exported services.
    /// </param>
    /// <param name="datacenter">The local datacenter.</param>
    /// <param name="peer">This cluster's name for the peer.</param>
    public ExportPlan(StateView view, WatchSet? watch, string datacenter, string peer)
    {
        var exports = new Exports(view, watch, datacenter);
        var exported = exports.To(peer);

        // Consul does not list a name that is exported only for the mesh. The importer then removes the name's proxies
        // whenever it receives the list.
        var (names, meshNames) = (exported.All, exported.MeshNames);
        (Names, Listed, _entriesVersion) = (names, names.ToHashSet(NameCase.Comparer), ReadEntriesVersion(view));
        if (meshNames.Count == 0 || view.ClusterId(watch).Value is not { } cluster)
        {
            return;
        }

        _gateways = view.ListInstancesByKind(watch, ServiceKinds.MeshGateway).Value;
        var domain = SpiffeId.GetTrustDomain(cluster);
        foreach (var name in meshNames)
        {
            var protocol = Protocols.Resolve(view.EntrySet(watch).Value, name);
            // Without HTTP, the gateway does not terminate TLS, so the client sees the certificate of the chain's
            // target.
            var targets = Protocols.IsHttp(protocol) ? [] : exports.GetTargets(name).Select(static it => it.Service);
            var identity = new PeeringServiceMeta
            {
                Sni = [MeshNaming.ExportSni(new ServiceKey(name, peer), domain)],
                SpiffeID =
                [
                    FormatSpiffeId(name),
                    new MeshGatewaySpiffeId(domain, datacenter).ToString(),
                    .. targets.Where(it => it != name).Distinct(StringComparer.Ordinal).Select(FormatSpiffeId),
                ],
                Protocol = protocol,
            };
            _proxies[name + ExportedInstances.ProxySuffix] = (name, identity);
            ProxyIds.Add(name + ExportedInstances.ProxySuffix);
        }

        string FormatSpiffeId(string service) => new ServiceSpiffeId(domain, datacenter, service).ToString();
    }

    /// <summary>The list of exported services, sorted.</summary>
    public IReadOnlyList<string> Names { get; }

    /// <summary>The exported services as a case-insensitive set.</summary>
    public IReadOnlySet<string> Listed { get; }

    /// <summary>The IDs of the resources with proxies.</summary>
    public List<string> ProxyIds { get; } = [];

    /// <summary>
    /// Returns false if a config entry has changed since the plan was made. The change may have removed an export.
    /// </summary>
    public bool HoldsIn(StateView view) => ReadEntriesVersion(view) == _entriesVersion;

    /// <summary>The content of a resource; null if it is not exported.</summary>
    public IReadOnlyList<CheckServiceNode>? ReadInstances(string id, StateView view, WatchSet? watch)
    {
        if (_proxies.TryGetValue(id, out var proxy))
        {
            return ExportedInstances.BuildProxies(proxy.Service, proxy.Identity, _gateways);
        }

        if (Listed.Contains(id))
        {
            return ExportedInstances.Build(view.CheckServiceNodes(watch, ServiceKey.Local(id)).Value);
        }

        return null;
    }

    private static (long, ulong) ReadEntriesVersion(StateView view) => (view.Version.Epoch, view.EntrySet(null).Index);
}
