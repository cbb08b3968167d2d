using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Entries;
using Praetor.Mesh.Spiffe;
using Praetor.Model.Catalog;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// Determines which services are exported to which peer, in one version of the state. Health changes do not trigger its
/// watch. Pure.
/// </summary>
/// <param name="view">The state.</param>
/// <param name="watch">Records what the results depend on.</param>
/// <param name="datacenter">The local datacenter, in which discovery chains are compiled.</param>
internal sealed class Exports(StateView view, WatchSet? watch, string datacenter)
{
    private const string Wildcard = "*";

    // The service "consul" lists the servers.
    private const string NeverExported = "consul";

    private readonly EntrySet _entries = view.EntrySet(watch).Value;

    // A chain is compiled once, however many peers it is exported to.
    private readonly Dictionary<string, IReadOnlyList<ChainTarget>> _targets = new(StringComparer.Ordinal);

    /// <summary>The index of everything that the results depend on.</summary>
    public ulong Index => Math.Max(view.EntrySet(null).Index, view.ServiceNamesIndex(null));

    private IReadOnlyList<ExportedService> Items => field ??= _entries.Exports.Services ?? [];

    private IReadOnlyList<string> Routed =>
        field ??= Sorted(RoutingEntries.Kinds.SelectMany(_entries.ListKind).Select(static it => it.Name));

    private IReadOnlyList<ConfigEntry> Gateways =>
        field ??= [.. _entries.ListKind(ConfigEntryKinds.TerminatingGateway)];

    /// <summary>Returns the services that are exported to a peer.</summary>
    public PeerExports To(string peer)
    {
        var listed = Items
            .Where(item => ListPeers(item).Contains(peer, NameCase.Comparer))
            .Select(static item => item.Name)
            .ToList();
        if (listed.Count == 0)
        {
            return new([], []);
        }

        view.ServiceNamesIndex(watch);
        var hasWildcard = listed.Contains(Wildcard);
        var names = Sorted(
            hasWildcard ? listed.Concat(view.ListNamesByKind(watch, ServiceKinds.Typical).Value) : listed
        );
        var candidates = hasWildcard ? Sorted(names.Concat(Routed)) : names;
        return new(names, candidates.FindAll(IsForMesh));
    }

    /// <summary>
    /// Returns the peers whose root certificates a service's proxies trust. They come from the last export that names
    /// the service, or else from the wildcard export.
    /// </summary>
    public IReadOnlyList<string> ListPeers(string service) =>
        !NameCase.Same(service, NeverExported)
        && (
            Items.LastOrDefault(it => NameCase.Same(it.Name, service))
            ?? Items.LastOrDefault(static it => it.Name == Wildcard)
        )
            is { } item
            ? [.. ListPeers(item).Distinct(NameCase.Comparer).Order(StringComparer.Ordinal)]
            : [];

    /// <summary>
    /// The targets of a service's chain, in the order of their IDs; none for a chain that does not compile.
    /// </summary>
    public IReadOnlyList<ChainTarget> GetTargets(string service) =>
        _targets.TryGetValue(service, out var known) ? known : _targets[service] = CompileTargets(service);

    private List<ChainTarget> CompileTargets(string service)
    {
        // Any trust domain works, because it appears only in names that this class does not use.
        var request = new DiscoveryChainRequest { Name = service, EvaluateInDatacenter = datacenter };
        return ChainCompiler.TryCompile(_entries, request, SpiffeId.GetTrustDomain("any"), out var chain, out _)
            ? (chain.Targets?.Values ?? []).OrderBy(static it => it.ID, StringComparer.Ordinal).ToList()
            : [];
    }

    private static IEnumerable<string> ListPeers(ExportedService item) =>
        (item.Consumers ?? []).Select(static it => it.Peer).Where(static peer => peer.Length > 0);

    private static List<string> Sorted(IEnumerable<string> names) =>
        [
            .. names
                .Where(static name => name != Wildcard && !NameCase.Same(name, NeverExported))
                .Distinct(NameCase.Comparer)
                .Order(StringComparer.Ordinal),
        ];

    private bool IsForMesh(string name) =>
        RoutingEntries.ExistFor(_entries, name)
            ? !GetTargets(name).Any(static target => NameCase.Same(target.Service, NeverExported))
            : view.IsInMesh(name) || Gateways.Any(gateway => view.IsLinked(gateway, name));
}

/// <summary>The services that are exported to one peer. Both lists are sorted.</summary>
/// <param name="Names">The services whose instances are sent to the peer. They need not exist.</param>
/// <param name="MeshNames">
/// The services that the peer may call through the mesh. With a wildcard, this includes names that have only a routing
/// config entry and are missing from <c>Names</c>.
/// </param>
internal sealed record PeerExports(IReadOnlyList<string> Names, IReadOnlyList<string> MeshNames)
{
    /// <summary>The names of both lists, sorted.</summary>
    public IReadOnlyList<string> All => [.. Names.Union(MeshNames, NameCase.Comparer).Order(StringComparer.Ordinal)];
}
