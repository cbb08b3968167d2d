using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Rpc;
using Praetor.Model.Versions;

namespace Praetor.Server.ConfigEntries;

/// <summary>
/// Rewrites the intentions of the primary datacenter for a secondary datacenter that has a lower cluster version. The
/// secondary would otherwise reject the whole config entry, including its deny intentions. The result never allows a
/// call that the original denies. Pure.
/// </summary>
internal static class OlderIntentions
{
    /// <param name="entries">The config entries of the primary datacenter.</param>
    /// <param name="level">The features that this datacenter accepts.</param>
    /// <param name="isStored">
    /// Whether this datacenter already has exactly that config entry. A Consul leader can store more than the level allows.
    /// </param>
    /// <returns>All config entries, and an error that names the first one that was rewritten.</returns>
    public static (IReadOnlyList<ConfigEntry> Entries, RpcError? Loss) Adapt(
        IReadOnlyList<ConfigEntry> entries,
        FeatureLevel level,
        Func<ConfigEntry, bool> isStored
    )
    {
        if (level >= FeatureLevel.AllFeatures)
        {
            return (entries, null);
        }

        var groups = entries
            .Where(static it => it.Kind == ConfigEntryKinds.SamenessGroup)
            .ToLookup(static it => it.Name, NameCase.Comparer);
        RpcError? loss = null;
        var adapted = new List<ConfigEntry>(entries.Count);
        foreach (var entry in entries)
        {
            if (
                entry.Kind != ConfigEntryKinds.ServiceIntentions
                || FeatureSearch.In(entry) is not { } used
                || used.Level <= level
                || isStored(entry)
                || TryRewrite(entry, groups, level) is not { } rewritten
            )
            {
                adapted.Add(entry);
                continue;
            }

            adapted.Add(rewritten);
            loss ??= RpcError.Invalid(
                $"{entry.Kind} {GoQuote.Quote(entry.Name)} uses {used.MissingIn(level)}, which cluster {level} lacks. "
                    + "This datacenter denies each source whose HTTP permissions it cannot store. "
                    + "Upgrade its servers, or release the hold on its cluster version"
            );
        }

        return (adapted, loss);
    }

    private static ConfigEntry? TryRewrite(ConfigEntry entry, ILookup<string, ConfigEntry> groups, FeatureLevel level)
    {
        try
        {
            return Rewrite(entry, groups, level);
        }
        catch (WireFormatException)
        {
            // The version gate rejects a config entry that cannot be decoded, and the round reports that rejection.
            return null;
        }
    }

    private static ConfigEntry Rewrite(ConfigEntry entry, ILookup<string, ConfigEntry> groups, FeatureLevel level)
    {
        var intentions = entry.As<ServiceIntentions>();
        var sources = intentions.Sources ?? [];
        var members =
            from source in sources
            where source.SamenessGroup.Length > 0
            orderby source.Action != "deny"
            from sameness in groups[source.SamenessGroup]
            from peer in sameness.As<SamenessGroup>().Clusters()
            select source with
            {
                SamenessGroup = "",
                Peer = peer,
            };

        // As in IntentionSet.ForMembers, a source that names its cluster takes precedence over a sameness group,
        // and a group that denies takes precedence over other groups.
        var storable = sources
            .Where(static it => it.SamenessGroup.Length == 0)
            .Concat(members)
            .DistinctBy(static it => (it.Name, NameCase.Lower(it.Peer)))
            .Select(it => FeatureSearch.In(it)?.Level > level ? it with { Action = "deny", Permissions = null } : it)
            .OrderByDescending(static it => it.Precedence);
        return ConfigEntry.Create(entry.Kind, intentions with { Sources = [.. storable] }).WithHash();
    }
}
