using Praetor.Server.Snapshots;

namespace Praetor.Server.Backups;

/// <summary>Adds the leader task that takes scheduled backups.</summary>
internal static class BackupsFeature
{
    public static void AddTo(ServerCore core, SnapshotHandlers snapshots) =>
        new LeaderBackups(
            snapshots,
            core.Proposals,
            core.Store,
            core.Settings,
            core.Seams,
            core.Logger<LeaderBackups>()
        ).AddTo(core.LeaderTasks);
}
