namespace Praetor.Server.Gossip;

/// <summary>
/// Adds the methods for user events and the keyring, and the leader task that announces a new leader.
/// </summary>
internal static class GossipFeature
{
    public static LeaderAnnouncement AddTo(ServerCore core)
    {
        new EventHandlers(core.Seams.Lan, core.Raft).AddTo(core.Methods);
        new KeyringHandlers(core.Seams.Lan, core.Seams.Wan, core.Directory, core.Forwarding, core.Settings).AddTo(
            core.Methods
        );
        var announcement = new LeaderAnnouncement(core.Seams.Lan, core.Settings, core.Logger<LeaderAnnouncement>());
        announcement.AddTo(core.LeaderTasks);
        return announcement;
    }
}
