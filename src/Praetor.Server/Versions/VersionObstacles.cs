using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Operations;
using Praetor.Model.Settings;
using Praetor.Model.Versions;
using Praetor.State;

namespace Praetor.Server.Versions;

/// <summary>Finds the stored records that a server of a lower level could not store. Pure.</summary>
internal static class VersionObstacles
{
    // More names would make a log line unreadable. downgrade-check lists all records.
    private const int NamesMax = 5;

    public static IEnumerable<DowngradeObstacle> In(StateView view, FeatureLevel level)
    {
        if (level >= FeatureLevel.Latest)
        {
            return [];
        }

        // Only servers need to understand the teams of a session and the encryption of backups, so those features are
        // above AllFeatures.
        var ofServers = view.SessionList(null)
            .Value.Select(static it => (Kind: "session", Name: it.ID, Record: (object)it))
            .Concat(
                view.SystemMetadata(null, BackupEncryption.MetadataKey).Value is { } encryption
                    ? [("setting", "backup-encryption", encryption)]
                    : []
            );
        var records =
            from it in level >= FeatureLevel.AllFeatures ? ofServers : view.RecordsWithFeatures().Concat(ofServers)
            let used = FeatureSearch.In(it.Record)
            where used?.Level > level
            select new DowngradeObstacle
            {
                Kind = it.Kind,
                Name = it.Name,
                Uses = used.MissingIn(level),
            };
        return level.Version == ClusterVersions.Consul ? records.Concat(ChainsThatStopConsul(view)) : records;
    }

    /// <summary>Returns a clause about the obstacles for a message, or null if there are none.</summary>
    /// <param name="namesRecords">Whether the reader may see the names of all records.</param>
    public static string? Describe(StateView view, FeatureLevel level, bool namesRecords)
    {
        var first = In(view, level).Take(NamesMax + 1).ToList();
        if (first.Count == 0)
        {
            return null;
        }

        var names = first.Select(
            static (it, at) => at < NamesMax ? $"{it.Kind} {GoQuote.Quote(it.Name)} ({it.Uses})" : "and others"
        );
        return $"stored records use features that cluster {level} lacks"
            + (namesRecords ? $": {string.Join(", ", names)}" : " (a token with acl:write shows their names)");
    }

    /// <summary>Returns the lowest level that has all features of the stored records.</summary>
    public static FeatureLevel FindUsedLevel(StateView view)
    {
        var level = FeatureLevel.Consul116;
        while (In(view, level).Any())
        {
            level = level.Next;
        }

        return level;
    }

    private static IEnumerable<DowngradeObstacle> ChainsThatStopConsul(StateView view) =>
        EntryChecks
            .ChainsThatStopConsul(view.EntrySet(null).Value)
            .Select(static name => new DowngradeObstacle
            {
                Kind = ConfigEntryKinds.ServiceSplitter,
                Name = name,
                Uses = "nested header changes, which crash Consul",
            });
}
