using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;

namespace Praetor.Mesh.Entries;

/// <summary>Routers, splitters and resolvers: the entries that send the requests for one service to others.</summary>
public static class RoutingEntries
{
    /// <summary>The three kinds, in the order in which a request passes them.</summary>
    public static readonly IReadOnlyList<string> Kinds =
    [
        ConfigEntryKinds.ServiceRouter,
        ConfigEntryKinds.ServiceSplitter,
        ConfigEntryKinds.ServiceResolver,
    ];

    /// <summary>
    /// The services that an entry names, without failover targets at a peer; none for an entry of another kind.
    /// </summary>
    public static IEnumerable<string> ServicesNamedBy(ConfigEntry entry)
    {
        var names = entry.Kind switch
        {
            ConfigEntryKinds.ServiceRouter => entry
                .As<ServiceRouter>()
                .Routes?.Select(static it => it.Destination?.Service ?? ""),
            ConfigEntryKinds.ServiceSplitter => entry.As<ServiceSplitter>().Splits?.Select(static it => it.Service),
            ConfigEntryKinds.ServiceResolver => NamedBy(entry.As<ServiceResolver>()),
            _ => null,
        };
        return (names ?? []).Where(static name => name.Length > 0);
    }

    /// <summary>
    /// Returns the service and all services that route to it. It compiles no chains, because a query would have to
    /// compile all of them.
    /// </summary>
    public static IReadOnlySet<string> ServicesLeadingTo(EntrySet entries, string service)
    {
        var reached = new HashSet<string>([service], NameCase.Comparer);
        List<string> followed = [service];
        List<string> routed = [];
        for (var at = 0; at < followed.Count; at++)
        {
            foreach (var entry in EntryLinks.FindEntriesThatName(entries, followed[at]))
            {
                // A router is only ever the first step of a request, so nothing leads through it.
                if (entry.Kind == ConfigEntryKinds.ServiceRouter)
                {
                    routed.Add(entry.Name);
                }
                else if (reached.Add(entry.Name))
                {
                    followed.Add(entry.Name);
                }
            }
        }

        reached.UnionWith(routed);
        return reached;
    }

    internal static IEnumerable<ConfigEntry> AllIn(EntrySet entries) => Kinds.SelectMany(entries.ListKind);

    public static bool ExistFor(EntrySet entries, string service) =>
        Kinds.Any(kind => entries.Find(kind, service) is not null);

    private static IEnumerable<string> NamedBy(ServiceResolver resolver) =>
        (resolver.Failover?.Values ?? [])
            .SelectMany(static failover =>
                (failover.Targets ?? [])
                    .Where(static it => it.Peer.Length == 0)
                    .Select(static it => it.Service)
                    .Prepend(failover.Service)
            )
            .Prepend(resolver.Redirect?.Service ?? "");
}
