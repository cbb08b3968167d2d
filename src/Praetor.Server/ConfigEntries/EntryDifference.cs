using Praetor.Model.ConfigEntries;

namespace Praetor.Server.ConfigEntries;

/// <summary>
/// Finds what a secondary datacenter has to write to have the configuration entries of the primary one. Pure.
/// </summary>
internal static class EntryDifference
{
    /// <summary>
    /// The changes, deletions first: an entry may have taken the place of another. Entries are compared by their
    /// hashes, which the leader of the primary datacenter has computed, and which stay with them.
    /// </summary>
    /// <param name="local">The entries of this datacenter.</param>
    /// <param name="primary">Those of the primary one.</param>
    /// <param name="kinds">The kinds that the primary one was asked for; others are left alone.</param>
    public static IEnumerable<ConfigEntryRequest> Between(
        IReadOnlyList<ConfigEntry> local,
        IReadOnlyList<ConfigEntry> primary,
        IReadOnlyList<string> kinds
    )
    {
        var wanted = primary.ToDictionary(KeyOf);
        foreach (var gone in local.Where(entry => kinds.Contains(entry.Kind) && !wanted.ContainsKey(KeyOf(entry))))
        {
            yield return new ConfigEntryRequest(gone, ConfigEntryOp.Delete);
        }

        var present = local.ToDictionary(KeyOf);
        foreach (var entry in primary.Where(entry => kinds.Contains(entry.Kind)).Select(ProxyProtocol.Filled))
        {
            if (!present.TryGetValue(KeyOf(entry), out var known) || HashOf(known) != HashOf(entry))
            {
                yield return new ConfigEntryRequest(entry, ConfigEntryOp.Upsert);
            }
        }
    }

    private static (string Kind, string Name) KeyOf(ConfigEntry entry) => (entry.Kind, entry.Name);

    /// <summary>Entries that controllers of Consul write have none.</summary>
    private static ulong HashOf(ConfigEntry entry) => entry.Hash is var hash and > 0 ? hash : entry.WithHash().Hash;
}
