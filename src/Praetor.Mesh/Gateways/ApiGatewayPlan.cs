using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;

namespace Praetor.Mesh.Gateways;

/// <summary>
/// Computes the statuses of api gateways and routes, and the bound entries, from what clients have written. It reads a
/// stored status only to compare, so only the order of the bound routes depends on earlier writes. See
/// docs/internals/gateways.md. Pure.
/// </summary>
public static class ApiGatewayPlan
{
    /// <summary>
    /// Returns the check-and-set writes that bring the statuses and bound gateways up to date. The list is empty if
    /// nothing needs to change.
    /// </summary>
    /// <exception cref="WireFormatException">A stored config entry has fields of the wrong types.</exception>
    public static List<ConfigEntryRequest> Changes(EntrySet entries, GoTime now)
    {
        List<GatewayBinding> gateways =
        [
            .. entries.ListKind(ConfigEntryKinds.ApiGateway).Select(it => new GatewayBinding(entries, it)),
        ];
        var byName = gateways.ToDictionary(static it => it.Gateway.Name, NameCase.Comparer);
        var chains = new Dictionary<string, (string, string?)>(StringComparer.Ordinal);
        List<ConfigEntryRequest?> routes =
        [
            .. from entry in entries
                .ListKind(ConfigEntryKinds.HttpRoute)
                .Concat(entries.ListKind(ConfigEntryKinds.TcpRoute))
            let route = new RouteBinding(entries, entry, ResolveChain)
            select StatusWrite(entry, route.Route.Status, route.BindTo(byName), now),
        ];

        // The bound entries come first: a client that sees a route as bound can rely on it.
        return
        [
            .. gateways
                .Select(it => BoundWrite(entries, it.Bound()))
                .Concat(
                    from bound in entries.ListKind(ConfigEntryKinds.BoundApiGateway)
                    where !byName.ContainsKey(bound.Name)
                    select new ConfigEntryRequest(
                        ConfigEntry.ForDeletion(bound.Kind, bound.Name, bound.ModifyIndex),
                        ConfigEntryOp.DeleteCas
                    )
                )
                .Concat(gateways.Select(it => StatusWrite(it.Entry, it.Gateway.Status, it.AllConditions(), now)))
                .Concat(routes)
                .OfType<ConfigEntryRequest>(),
        ];

        (string Protocol, string? Fault) ResolveChain(string service) =>
            chains.TryGetValue(service, out var known)
                ? known
                : chains[service] = CheckedChain.Create(entries, service, changed: null) is { } chain
                    ? (chain.Protocol, chain.Fault)
                    : (Protocols.Resolve(entries, service), null);
    }

    private static ConfigEntryRequest? BoundWrite(EntrySet entries, BoundApiGateway bound)
    {
        var stored = entries.Find(bound.Kind, bound.Name);
        var entry = ConfigEntry
            .Create(bound.Kind, bound)
            .WithIndexes(stored?.CreateIndex ?? 0, stored?.ModifyIndex ?? 0);
        return stored is not null && stored.Content.Encoded.SequenceEqual(entry.Content.Encoded)
            ? null
            : new(entry, ConfigEntryOp.UpsertCas);
    }

    /// <summary>A condition that has not changed keeps its time.</summary>
    private static ConfigEntryRequest? StatusWrite(
        ConfigEntry entry,
        EntryStatus stored,
        List<EntryCondition> conditions,
        GoTime now
    )
    {
        var times = (stored.Conditions ?? []).ToLookup(
            static it => it with { LastTransitionTime = null },
            static it => it.LastTransitionTime
        );
        if (conditions.Count == stored.Conditions?.Count && conditions.TrueForAll(times.Contains))
        {
            return null;
        }

        var status = new EntryStatus
        {
            Conditions = conditions.ConvertAll(it =>
                it with
                {
                    LastTransitionTime = times[it].FirstOrDefault() ?? now,
                }
            ),
        };
        return new(entry.WithStatus(status), ConfigEntryOp.UpsertWithStatusCas);
    }
}
