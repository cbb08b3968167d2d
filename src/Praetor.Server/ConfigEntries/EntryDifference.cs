using Praetor.Model.ConfigEntries;

namespace Praetor.Server.ConfigEntries;

/// <summary>Computes the changes that make a secondary datacenter's config entries match the primary's. Pure.</summary>
internal static class EntryDifference
{
    /// <summary>
    /// Returns the changes with deletions first, because a config entry may have replaced another. Compares the stored
    /// hashes that the primary's leader has computed.
    /// </summary>
    /// <param name="local">The entries of this datacenter.</param>
    /// <param name="primary">The entries of the primary datacenter.</param>
    /// <param name="kinds">The kinds that were requested from the primary. Other kinds are ignored.</param>
    public static IEnumerable<ConfigEntryRequest> Between(
        IReadOnlyList<ConfigEntry> local,
        IReadOnlyList<ConfigEntry> primary,
        IReadOnlyList<string> kinds
    )
    {
        var wanted = primary.ToDictionary(GetKey);
        foreach (var gone in local.Where(entry => kinds.Contains(entry.Kind) && !wanted.ContainsKey(GetKey(entry))))
        {
            yield return new ConfigEntryRequest(gone, ConfigEntryOp.Delete);
        }

        var present = local.ToDictionary(GetKey);
        foreach (var entry in primary.Where(entry => kinds.Contains(entry.Kind)).Select(ProxyProtocol.Filled))
        {
            if (
                !present.TryGetValue(GetKey(entry), out var known)
                || GetOrComputeHash(known) != GetOrComputeHash(entry)
            )
            {
                yield return new ConfigEntryRequest(entry, ConfigEntryOp.Upsert);
            }
        }
    }

    private static (string Kind, string Name) GetKey(ConfigEntry entry) => (entry.Kind, entry.Name);

    /// <summary>Computes the hash if it is missing, as in config entries from Consul's controllers.</summary>
    private static ulong GetOrComputeHash(ConfigEntry entry) =>
        entry.Hash is var hash and > 0 ? hash : entry.WithHash().Hash;
}
