using Praetor.Agent.Local;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Agent.AntiEntropy;

/// <summary>
/// Compares the agent's services and checks with those that the catalog has for its node, and sets their sync flags.
/// Pure.
/// </summary>
/// <remarks>
/// 1. Compare the node's addresses, metadata and locality.
/// 2. Compare the services. Copy virtual addresses from the catalog, and tags if <c>enable_tag_override</c> is set.
/// Mark entries that only the catalog has for removal, unless the leader maintains them.
/// 3. Compare the checks in the same way. Ignore a changed output until its delay has passed.
/// If the datacenter has a Consul server, ignore the <see cref="UncomparedFields"/>, because a write would have no
/// effect.
/// </remarks>
internal static class CatalogComparison
{
    /// <summary>The service by which servers are found. The leader maintains it.</summary>
    internal const string ServerServiceId = "consul";

    /// <summary>The check that shows whether the node is alive. The leader maintains it.</summary>
    internal const string SerfHealth = "serfHealth";

    private const string VirtualPrefix = "consul-virtual";

    /// <summary>The view with the sync flags of all entries set.</summary>
    /// <param name="view">The agent's services and checks.</param>
    /// <param name="localNode">The agent's node.</param>
    /// <param name="remote">The node and its services in the catalog.</param>
    /// <param name="remoteChecks">The node's checks in the catalog.</param>
    /// <param name="isFiltered">
    /// Whether the replies may omit records, for example because of ACLs. No pending removal is skipped then.
    /// </param>
    public static LocalView Compare(
        LocalView view,
        LocalNode localNode,
        NodeServiceList remote,
        IReadOnlyList<HealthCheck>? remoteChecks,
        bool isFiltered = false
    )
    {
        var asConsul = localNode.HasConsulServer();

        // 1.
        var result = view with
        {
            IsNodeInSync = remote.Node is { } node && IsSame(localNode, node, asConsul),
        };

        // 2.
        var services = (remote.Services ?? [])
            .Where(static service => service.PeerName.Length == 0)
            .ToDictionary(static service => service.ID, StringComparer.Ordinal);
        foreach (var entry in view.Services.Values)
        {
            result =
                services.Remove(entry.Service.ID, out var known) ? result.With(Compare(entry, known, asConsul))
                : entry.IsDeleted && isFiltered ? result
                : Missing(result, entry);
        }

        foreach (var unknown in services.Values.OrderBy(static it => it.ID, StringComparer.Ordinal))
        {
            if (!(localNode.IsServer && unknown.ID == ServerServiceId))
            {
                result = result.With(
                    new ServiceEntry
                    {
                        Service = unknown,
                        IsDeleted = true,
                        Source = EntrySource.Catalog,
                    }
                );
            }
        }

        // 3.
        var checks = (remoteChecks ?? [])
            .Where(static check => check.PeerName.Length == 0)
            .ToDictionary(static check => check.CheckID, StringComparer.Ordinal);
        foreach (var entry in view.Checks.Values)
        {
            result =
                checks.Remove(entry.Check.CheckID, out var known) ? result.With(Compare(result, entry, known, asConsul))
                : entry.IsDeleted && isFiltered ? result
                : Missing(result, entry);
        }

        foreach (var unknown in checks.Values.OrderBy(static it => it.CheckID, StringComparer.Ordinal))
        {
            if (unknown.CheckID != SerfHealth)
            {
                result = result.With(
                    new CheckEntry
                    {
                        Check = unknown,
                        IsDeleted = true,
                        Source = EntrySource.Catalog,
                    }
                );
            }
        }

        return result;
    }

    /// <summary>
    /// Whether the catalog's node belongs to a running agent at another address. A cloned host has the name and the ID
    /// of the original, so the catalog cannot tell their requests apart.
    /// </summary>
    public static bool IsOfAnotherAgent(Node node, IReadOnlyList<HealthCheck>? checks, LocalNode localNode) =>
        localNode.IsNameTaken
        && node.Address != localNode.Address
        && (checks ?? []).Any(static it => it is { CheckID: SerfHealth, Status: HealthStatus.Passing });

    private static bool IsSame(LocalNode localNode, Node node, bool asConsul) =>
        node.ID == localNode.Id
        && node.Address == localNode.Address
        && SameMaps(node.TaggedAddresses, localNode.TaggedAddresses)
        && SameMaps(node.Meta, localNode.Meta)
        && (asConsul || (node.Locality?.SameContent(localNode.Locality) ?? localNode.Locality is null));

    private static LocalView Missing(LocalView view, ServiceEntry entry) =>
        entry.IsDeleted ? view.RemoveDeleted(entry) : view.With(entry with { IsInSync = false });

    private static LocalView Missing(LocalView view, CheckEntry entry) =>
        entry.IsDeleted ? view.RemoveDeleted(entry) : view.With(entry with { IsInSync = false });

    private static ServiceEntry Compare(ServiceEntry entry, NodeService known, bool asConsul)
    {
        if (entry.IsDeleted)
        {
            return entry with { IsInSync = false };
        }

        var service = WithCatalogValues(entry.Service, known);
        var isSame = Comparable(service, asConsul).SameContent(Comparable(known, asConsul));
        return entry with { Service = service, IsInSync = isSame, Rejection = isSame ? "" : entry.Rejection };
    }

    /// <summary>Copies the values that the catalog controls. Returns the same object if none differs.</summary>
    private static NodeService WithCatalogValues(NodeService service, NodeService known)
    {
        if (service.EnableTagOverride && !SameLists(service.Tags, known.Tags))
        {
            service = service with { Tags = known.Tags };
        }

        SortedList<string, ServiceAddress>? addresses = null;
        foreach (var (name, address) in known.TaggedAddresses ?? WireMap<ServiceAddress>.Empty)
        {
            if (
                name.StartsWith(VirtualPrefix, StringComparison.Ordinal)
                && !(service.TaggedAddresses?.TryGetValue(name, out var own) == true && own.SameContent(address))
            )
            {
                addresses ??= new SortedList<string, ServiceAddress>(
                    (service.TaggedAddresses ?? WireMap<ServiceAddress>.Empty).ToDictionary(),
                    StringComparer.Ordinal
                );
                addresses[name] = address;
            }
        }

        return addresses is null ? service : service with { TaggedAddresses = addresses };
    }

    private static CheckEntry Compare(LocalView view, CheckEntry entry, HealthCheck known, bool asConsul)
    {
        if (entry.IsDeleted)
        {
            return entry with { IsInSync = false };
        }

        var local = entry.Check;
        if (entry.OutputDue is not null)
        {
            known = known with { Output = local.Output };
        }

        if (view.Service(local.ServiceID) is { Service.EnableTagOverride: true })
        {
            known = known with { ServiceTags = local.ServiceTags };
        }

        var isSame = Comparable(local, asConsul).SameContent(Comparable(known, asConsul));
        return entry with { IsInSync = isSame, Rejection = isSame ? "" : entry.Rejection };
    }

    /// <summary>The service with empty collections instead of missing ones: the catalog treats both alike.</summary>
    private static NodeService Comparable(NodeService service, bool asConsul) =>
        (asConsul ? UncomparedFields.Without(service) : service) with
        {
            Tags = service.Tags ?? [],
            Meta = service.Meta ?? WireMap<string>.Empty,
            TaggedAddresses = service.TaggedAddresses ?? WireMap<ServiceAddress>.Empty,
            LocallyRegisteredAsSidecar = false,
        };

    private static HealthCheck Comparable(HealthCheck check, bool asConsul) =>
        (asConsul ? UncomparedFields.Without(check) : check) with
        {
            ServiceTags = check.ServiceTags ?? [],
        };

    private static bool SameMaps(
        IReadOnlyDictionary<string, string>? left,
        IReadOnlyDictionary<string, string>? right
    ) => ContentEquality.Maps(left ?? WireMap<string>.Empty, right ?? WireMap<string>.Empty, static (a, b) => a == b);

    private static bool SameLists(IReadOnlyList<string>? left, IReadOnlyList<string>? right) =>
        ContentEquality.Lists(left ?? [], right ?? [], static (a, b) => a == b);
}
