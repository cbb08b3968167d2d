namespace Praetor.Server.Autopilot;

/// <summary>Adds the leader task that writes autopilot's first configuration.</summary>
internal static class AutopilotFeature
{
    /// <returns>Autopilot, which <c>RaftPeersLoop</c> runs, and its source of Raft statistics.</returns>
    public static (AutopilotDuty Autopilot, ProgressReader Progress) AddTo(ServerCore core)
    {
        new AutopilotDefaults(core.Store, core.Proposals, core.Settings, core.Logger<AutopilotDefaults>()).AddTo(
            core.LeaderTasks
        );
        var progress = new ProgressReader(
            core.Raft,
            core.LocalId,
            core.Directory,
            core.Seams.Remote,
            core.Quota,
            core.Settings,
            core.Time
        );
        var autopilot = new AutopilotDuty(
            core.Raft,
            core.LocalId,
            core.Seams.Lan,
            core.Seams.Wan,
            core.Store,
            progress,
            core.Metrics.Leadership,
            core.Time,
            core.Logger<AutopilotDuty>()
        );
        return (autopilot, progress);
    }
}
