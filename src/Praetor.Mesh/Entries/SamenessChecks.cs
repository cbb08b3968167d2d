using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Model.ConfigEntries;

namespace Praetor.Mesh.Entries;

/// <summary>
/// The checks of sameness groups against each other and against the entries that name them. No entry may name a group
/// that does not exist: an intention that denies its members would then have no effect.
/// </summary>
internal static class SamenessChecks
{
    /// <summary>Returns an error text if a config entry of any kind cannot be written, and otherwise null.</summary>
    public static string? ValidateWrite(EntrySet entries, ConfigEntry entry) =>
        entry.Kind switch
        {
            ConfigEntryKinds.SamenessGroup => entries
                .ListKind(ConfigEntryKinds.SamenessGroup)
                .Where(other => !NameCase.Same(other.Name, entry.Name))
                .Select(other => ValidatePair((other.As<SamenessGroup>(), entry.As<SamenessGroup>())))
                .FirstOrDefault(static fault => fault is not null),
            // This also covers the failover of a subset that no chain uses yet.
            ConfigEntryKinds.ServiceResolver when MissingIn(entries, entry) is not null =>
                ChainResolvers.MissingGroupText(entry.Name),
            _ => MissingIn(entries, entry) is { } group ? SamenessUses.MissingText(group) : null,
        };

    /// <summary>Why a group cannot be deleted; null if it can.</summary>
    public static string? ValidateDeletion(EntrySet entries, string group) =>
        SamenessUses
            .Kinds.SelectMany(entries.ListKind)
            .FirstOrDefault(it => SamenessUses.In(it).Contains(group, NameCase.Comparer))
            is { } user
            ? $"cannot delete sameness group {GoQuote.Quote(group)}: {user.Kind} {GoQuote.Quote(user.Name)} refers to it"
            : null;

    private static string? MissingIn(EntrySet entries, ConfigEntry entry) =>
        SamenessUses.In(entry).FirstOrDefault(group => entries.FindGroup(group) is null);

    private static string? ValidatePair((SamenessGroup Stored, SamenessGroup Written) groups)
    {
        var (stored, written) = groups;
        var both = $"groups {GoQuote.Quote(stored.Name)} and {GoQuote.Quote(written.Name)}";
        var shared = stored.Clusters().Intersect(written.Clusters(), StringComparer.Ordinal);
        if (shared.FirstOrDefault(static it => it.Length > 0) is { } peer)
        {
            return $"members can only belong to a single sameness group, but cluster peer {GoQuote.Quote(peer)} is shared between {both}";
        }

        if (stored.DefaultForFailover && written.DefaultForFailover)
        {
            return $"only one sameness group can be the default for failover, but {both} are";
        }

        return null;
    }
}
