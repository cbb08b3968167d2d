namespace Praetor.Server.Intentions;

/// <summary>Adds the methods that read and write intentions.</summary>
internal static class IntentionsFeature
{
    /// <returns>The migration of legacy intentions to config entries, which other features drive.</returns>
    public static IntentionMigration AddTo(ServerCore core)
    {
        var migration = new IntentionMigration(
            core.Store,
            core.Proposals,
            core.Directory,
            core.Forwarding,
            core.Settings
        );
        new IntentionReadHandlers(core.Queries, core.Settings).AddTo(core.Methods);
        new IntentionWriteHandler(
            core.Proposals,
            core.ConfigEntryWrites,
            core.Forwarding,
            migration,
            core.Settings,
            core.Seams.Ids,
            core.Time
        ).AddTo(core.Methods);
        return migration;
    }
}
