using Praetor.Foundation.Text;
using Praetor.Model.Chains;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Mesh.Entries;

/// <summary>
/// Validates the discovery chains of services that are exported to peers, with Consul's error texts. Do not reuse an
/// instance after it has returned an error.
/// </summary>
internal sealed class ExportChecks(EntrySet entries)
{
    private const string Wildcard = "*";

    private readonly SortedSet<string> _listed = new(
        from service in entries
            .Find(ConfigEntryKinds.ExportedServices, ExportedServices.Default)
            ?.As<ExportedServices>()
            .Services
            ?? []
        where
            service.Consumers?.Any(static consumer => consumer.Peer.Length > 0 || consumer.SamenessGroup.Length > 0)
            == true
        select service.Name,
        StringComparer.Ordinal
    );

    // The services that have already passed the check. Many exported services may lead to the same large config
    // entries.
    private readonly HashSet<string> _splitters = new(NameCase.Comparer);
    private readonly HashSet<string> _resolvers = new(NameCase.Comparer);

    public bool IsExported(string service) =>
        service != Wildcard
        && (_listed.Contains(service) || (_listed.Contains(Wildcard) && RoutingEntries.ExistFor(entries, service)));

    /// <summary>Checks the resolvers of all exported services, and returns the first error or null.</summary>
    public string? ValidateAll() =>
        _listed
            .Concat(RoutingEntries.AllIn(entries).Select(static entry => entry.Name))
            .Distinct(StringComparer.Ordinal)
            .Where(IsExported)
            .Select(ValidateResolvers)
            .FirstOrDefault(static fault => fault is not null);

    /// <summary>Checks every reachable resolver, even those that the compiled chain does not use.</summary>
    public string? ValidateResolvers(string service)
    {
        List<string> reached = [service];
        if (entries.Find(ConfigEntryKinds.ServiceRouter, service) is { } router)
        {
            reached.AddRange(RoutingEntries.ServicesNamedBy(router));
        }

        var fault = Extend(
                Extend(reached, ConfigEntryKinds.ServiceSplitter, _splitters),
                ConfigEntryKinds.ServiceResolver,
                _resolvers
            )
            .Select(name => Validate(entries.FindResolver(name) ?? ServiceResolver.Empty))
            .FirstOrDefault(static it => it is not null);
        return fault is null ? null : $"peer exported service {GoQuote.Quote(service)} {fault}";
    }

    /// <summary>
    /// Returns the services and all services reachable from them through config entries of one kind. Services that were
    /// already seen are skipped.
    /// </summary>
    private List<string> Extend(List<string> services, string kind, HashSet<string> seen)
    {
        var all = services.FindAll(seen.Add);
        for (var at = 0; at < all.Count; at++)
        {
            if (entries.Find(kind, all[at]) is { } entry)
            {
                all.AddRange(RoutingEntries.ServicesNamedBy(entry).Where(seen.Add));
            }
        }

        return all;
    }

    private static string? Validate(ServiceResolver resolver) =>
        resolver switch
        {
            { Redirect.Datacenter.Length: > 0 } => "contains cross-datacenter resolver redirect",
            { Redirect.Peer.Length: > 0 } or { Redirect.SamenessGroup.Length: > 0 } =>
                "contains cross-peer resolver redirect",
            _ when resolver.Failover?.Values.Any(NamesDatacenter) == true => "contains cross-datacenter failover",
            _ => null,
        };

    private static bool NamesDatacenter(ResolverFailover failover) =>
        failover.Datacenters?.Count > 0 || failover.Targets?.Any(static target => target.Datacenter.Length > 0) == true;

    /// <summary>
    /// Rejects a new target in a non-HTTP chain. The peer's proxies connect directly to the target and expect its
    /// announced identity, so the target must remain the same service.
    /// </summary>
    public static string? ValidateNewTarget((DiscoveryChain Before, DiscoveryChain After) chains)
    {
        var known = ListTargets(chains.Before)
            .Select(static target => target.Service)
            .ToHashSet(StringComparer.Ordinal);
        return ListTargets(chains.After).FirstOrDefault(target => !known.Contains(target.Service)) is { } added
            ? $"peer exported service {GoQuote.Quote(chains.After.ServiceName)} uses protocol={GoQuote.Quote(chains.After.Protocol)} "
                + $"and cannot introduce new discovery chain targets like {GoQuote.Quote(added.ID)}"
            : null;
    }

    /// <summary>The targets of the resolver nodes, excluding failover targets.</summary>
    private static IEnumerable<ChainTarget> ListTargets(DiscoveryChain chain) =>
        (chain.Nodes?.Values ?? [])
            .Select(node => node.Resolver is { } resolver ? chain.Targets?[resolver.Target] : null)
            .OfType<ChainTarget>();
}
