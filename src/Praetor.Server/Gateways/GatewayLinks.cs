using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Entries;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Gateways;

/// <summary>
/// Derives the links between gateways and services from the config entries of ingress and terminating gateways. Consul
/// stores these links in a table. Here each query derives them, so that they cannot depend on the order of earlier
/// writes.
/// </summary>
internal sealed class GatewayLinks(StateView view, WatchSet? watch)
{
    private const string Wildcard = "*";
    private const string ConsulService = "consul";

    private static readonly string[] Kinds = [ConfigEntryKinds.IngressGateway, ConfigEntryKinds.TerminatingGateway];

    private readonly Indexed<EntrySet> _entries = view.EntrySet(watch);

    private EntrySet Entries => _entries.Value;

    /// <summary>The links of all gateways.</summary>
    public Indexed<IReadOnlyList<GatewayService>> All() => Expand([.. Kinds.SelectMany(Entries.ListKind)]);

    /// <summary>The links of one gateway, by service and port.</summary>
    public Indexed<IReadOnlyList<GatewayService>> ListForGateway(string name) =>
        Expand([.. Kinds.Select(kind => Entries.Find(kind, name)).OfType<ConfigEntry>()]);

    /// <summary>
    /// The instances of the ingress gateways that offer a service. As in Consul, every instance with a gateway's name
    /// counts, whatever its kind.
    /// </summary>
    public Indexed<IReadOnlyList<CheckServiceNode>> IngressInstances(string service)
    {
        List<ConfigEntry> gateways = [.. Entries.ListKind(ConfigEntryKinds.IngressGateway)];
        var index = ComputeIndex(gateways);
        var instances = new List<CheckServiceNode>();
        foreach (
            var gateway in gateways.Where(it =>
                ListedBy(it)
                    .Any(link => link.FromWildcard ? Fits(link, service) : NameCase.Same(link.Service.Name, service))
            )
        )
        {
            var found = view.CheckServiceNodes(watch, ServiceKey.Local(gateway.Name));
            index = Math.Max(index, found.Index);
            instances.AddRange(found.Value);
        }

        return new(index, instances);
    }

    /// <summary>
    /// Replaces each wildcard by a link for each service that fits it. A link by name takes precedence over the
    /// wildcard.
    /// </summary>
    private Indexed<IReadOnlyList<GatewayService>> Expand(List<ConfigEntry> gateways)
    {
        var links =
            from link in gateways.SelectMany(ListedBy)
            from name in link.FromWildcard ? CandidatesFor(link).Where(it => Fits(link, it)) : [link.Service.Name]
            select link with
            {
                Service = new ServiceName { Name = name },
                ServiceKind = Classify(name),
            };
        var ordered = links
            .OrderBy(static link => NameCase.Lower(link.Service.Name), StringComparer.Ordinal)
            .ThenBy(static link => (link.Port, link.FromWildcard))
            .DistinctBy(static link => (link.Gateway.Name, NameCase.Lower(link.Service.Name), link.Port));
        return new(ComputeIndex(gateways), [.. ordered]);
    }

    /// <summary>
    /// With a wildcard, the index covers all config entries, because matches also depend on protocols.
    /// </summary>
    private ulong ComputeIndex(List<ConfigEntry> gateways) =>
        Math.Max(
            Math.Max(view.GatewayServicesIndex(watch), gateways.Count > 0 ? view.ServiceNamesIndex(watch) : 0),
            gateways.SelectMany(ListedBy).Any(static link => link.FromWildcard) ? _entries.Index : 0
        );

    private IEnumerable<string> CandidatesFor(GatewayService wildcard) =>
        wildcard.GatewayKind == ConfigEntryKinds.IngressGateway
            ? view.MeshServiceNames()
            : view.ListNamesByKind(null, ServiceKinds.Typical).Value.Concat(view.DestinationNames(null).Value);

    /// <summary>
    /// Whether a wildcard matches a service. For an ingress gateway, the service must be in the mesh and use the
    /// listener's protocol. For a terminating gateway, the service must be outside the mesh.
    /// </summary>
    private bool Fits(GatewayService wildcard, string service) =>
        wildcard.GatewayKind == ConfigEntryKinds.IngressGateway
            ? !NameCase.Same(service, ConsulService)
                && view.IsInMesh(service)
                && Protocols.Resolve(Entries, service) == wildcard.Protocol
            : view.IsOutsideMesh(service);

    private string Classify(string service) =>
        ListInstances(service).Any() ? "service"
        : IsDestination(service) ? "destination"
        : "";

    private IEnumerable<NodeService> ListInstances(string service) =>
        view.CheckServiceNodes(null, ServiceKey.Local(service))
            .Value.Select(static it => it.Service)
            .OfType<NodeService>()
            .Where(static it => it.Kind == ServiceKinds.Typical);

    private bool IsDestination(string service) => Entries.FindDefaults(service)?.Destination is not null;

    /// <summary>Returns the links in a gateway's config entry, without expanding wildcards.</summary>
    private static IEnumerable<GatewayService> ListedBy(ConfigEntry gateway) =>
        gateway.Kind == ConfigEntryKinds.IngressGateway
            ? from listener in gateway.As<IngressGateway>().Listeners ?? []
            from service in listener.Services ?? []
            select CreateLink(gateway, service.Name) with
            {
                Port = listener.Port,
                Protocol = listener.Protocol,
                Hosts = service.Hosts ?? [],
            }
            : from service in gateway.As<TerminatingGateway>().Services ?? []
            select CreateLink(gateway, service.Name) with
            {
                CAFile = service.CAFile,
                CertFile = service.CertFile,
                KeyFile = service.KeyFile,
                Sni = service.Sni,
                AutoHostRewrite = !service.DisableAutoHostRewrite,
            };

    private static GatewayService CreateLink(ConfigEntry gateway, string service) =>
        new()
        {
            Gateway = new ServiceName { Name = gateway.Name },
            Service = new ServiceName { Name = service },
            GatewayKind = gateway.Kind,
            Hosts = [],
            FromWildcard = service == Wildcard,
            CreateIndex = gateway.CreateIndex,
            ModifyIndex = gateway.ModifyIndex,
        };
}
