using Praetor.Server.Snapshots;

namespace Praetor.Server.Backups;

/// <summary>Adds the leader task that takes scheduled backups, and the methods for its plan.</summary>
internal static class BackupsFeature
{
    public static LeaderBackups AddTo(ServerCore core, SnapshotHandlers snapshots)
    {
        var identity = new BackupIdentity(core.Store, core.Settings, core.Seams);
        new BackupKeyHandlers(core.Proposals, core.Directory, identity, core.Settings, core.Seams).AddTo(core.Methods);
        new BackupPlanHandlers(
            core.Proposals,
            core.Queries,
            core.Directory,
            identity,
            core.Settings,
            core.Logger<BackupPlanHandlers>()
        ).AddTo(core.Methods);
        core.Metrics.ObserveBackups(core.Store, core.Settings);
        var backups = new LeaderBackups(
            snapshots,
            core.Raft,
            core.Proposals,
            core.Store,
            core.Directory,
            core.Settings,
            core.Seams,
            core.Logger<LeaderBackups>()
        );
        backups.AddTo(core.LeaderTasks);
        return backups;
    }
}
