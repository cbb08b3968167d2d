using Praetor.Server.Gossip;
using Praetor.Server.Journal;
using Praetor.Server.Versions;
using Praetor.ServerCalls.Snapshots;

namespace Praetor.Server.Snapshots;

/// <summary>Builds the handlers that save and restore snapshots. They use streams instead of RPC methods.</summary>
internal static class SnapshotsFeature
{
    public static SnapshotHandlers AddTo(
        ServerCore core,
        JournalNotes journal,
        LeaderAnnouncement announcement,
        VersionChanges versions
    )
    {
        var remote = new RemoteSnapshots(
            core.Seams.SnapshotDialer,
            core.Seams.Remote,
            request =>
                core.Settings.IsOtherDatacenter(request.Datacenter)
                    ? core.Forwarding.ServersForSnapshot(request.Datacenter)
                    : core.Forwarding.LeaderForSnapshot(),
            core.Time
        );
        return new SnapshotHandlers(
            core.Raft,
            core.Tokens,
            remote,
            journal,
            core.Store,
            core.Quota,
            core.LostDisk,
            versions,
            new Backups.BackupIdentity(core.Store, core.Settings, core.Seams),
            core.Settings,
            core.Time,
            RestoredAsync
        );

        Task RestoredAsync()
        {
            core.LeaderTasks.Wake();
            return announcement.AnnounceRestoreAsync();
        }
    }
}
