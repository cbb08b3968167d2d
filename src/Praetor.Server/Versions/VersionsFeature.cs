namespace Praetor.Server.Versions;

/// <summary>Adds the leader task that raises the cluster version, and the methods that read and hold it.</summary>
internal static class VersionsFeature
{
    public static VersionChanges AddTo(ServerCore core)
    {
        var changes = new VersionChanges(
            core.Store,
            core.VersionGate,
            core.VersionLimits,
            core.ConfigEntryWrites,
            core.Time,
            core.Logger<VersionChanges>()
        );
        new VersionHandlers(
            core.Raft,
            core.LocalId,
            core.VersionLimits,
            changes,
            core.Directory,
            core.Seams.Remote,
            core.Time
        ).AddTo(core.Methods);
        core.LeaderTasks.AddRounds(core.VersionGate.RaiseAsync);
        return changes;
    }
}
