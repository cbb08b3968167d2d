using Praetor.Server.Intentions;

namespace Praetor.Server.ConfigEntries;

/// <summary>Adds the config entry methods, and the leader tasks that bootstrap and replicate config entries.</summary>
internal static class ConfigEntriesFeature
{
    public static ConfigEntryBootstrap AddTo(ServerCore core, IntentionMigration intentions)
    {
        new ConfigEntryHandlers(
            core.Proposals,
            core.Queries,
            core.Store,
            core.Forwarding,
            intentions,
            core.ConfigEntryWrites,
            core.Settings
        ).AddTo(core.Methods);
        new EntryReplication(
            core.Store,
            core.Proposals,
            core.Forwarding,
            intentions,
            core.Settings,
            core.Tokens,
            core.VersionLimits,
            core.Metrics.Replication,
            core.Jitter,
            core.Time,
            core.Logger<EntryReplication>()
        ).AddTo(core.LeaderTasks);
        var bootstrap = new ConfigEntryBootstrap(
            core.Store,
            core.Proposals,
            core.ConfigEntryWrites,
            core.Settings,
            core.Logger<ConfigEntryBootstrap>()
        );
        bootstrap.AddTo(core.LeaderTasks);
        return bootstrap;
    }
}
