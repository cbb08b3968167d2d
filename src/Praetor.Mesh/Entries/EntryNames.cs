using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Mesh.Entries;

/// <summary>
/// Lists the names in the config entries of a service. <see cref="EntryLimits"/> limits their length, because queries
/// and the resources of a proxy repeat them, often for each instance or route.
/// </summary>
internal static class EntryNames
{
    public static IEnumerable<string> In(ConfigEntry entry) => GroupsIn(entry).SelectMany(static names => names);

    private static IEnumerable<string[]> GroupsIn(ConfigEntry entry) =>
        entry.Kind switch
        {
            ConfigEntryKinds.ServiceDefaults when entry.As<ServiceDefaults>() is var defaults =>
            [
                [defaults.Protocol, defaults.ExternalSni],
                .. from upstream in defaults.UpstreamConfig?.Overrides ?? []
                select new[] { upstream.Name, upstream.Peer },
            ],
            ConfigEntryKinds.ServiceRouter => from route in entry.As<ServiceRouter>().Routes ?? []
            let to = route.Destination ?? ServiceRouteDestination.Empty
            select new[] { to.Service, to.ServiceSubset, to.Namespace, to.Partition },
            ConfigEntryKinds.ServiceSplitter => from split in entry.As<ServiceSplitter>().Splits ?? []
            select new[] { split.Service, split.ServiceSubset },
            ConfigEntryKinds.ServiceResolver => GroupsIn(entry.As<ServiceResolver>()),
            ConfigEntryKinds.ServiceIntentions => from source in entry.As<ServiceIntentions>().Sources ?? []
            select new[] { source.Name, source.Peer },
            _ => [],
        };

    private static IEnumerable<string[]> GroupsIn(ServiceResolver resolver)
    {
        if (resolver.Redirect is { } redirect)
        {
            yield return [redirect.Service, redirect.ServiceSubset, redirect.Datacenter, redirect.Peer];
        }

        foreach (var failover in resolver.Failover?.Values ?? [])
        {
            yield return [failover.Service, failover.ServiceSubset, .. failover.Datacenters ?? []];
            foreach (var target in failover.Targets ?? [])
            {
                yield return [target.Service, target.ServiceSubset, target.Datacenter, target.Peer];
            }
        }
    }
}
