namespace Praetor.Server.Verification;

/// <summary>
/// Adds the methods and the leader task that compare the servers' logs and states, and the downgrade check.
/// </summary>
internal static class VerificationFeature
{
    public static void AddTo(ServerCore core)
    {
        new StateHashHandlers(
            core.Raft,
            core.LocalId,
            core.Proposals,
            core.Hashes,
            core.Directory,
            core.Seams.Remote,
            core.Time
        ).AddTo(core.Methods);
        LogChecksums.AddTo(core.Methods, core.Raft);
        DowngradeHandler.AddTo(core.Methods, core.Queries, core.Settings);
        new LogVerifier(
            core.Raft,
            core.Store,
            core.Directory,
            core.Settings,
            core.Seams,
            new(core.Metrics.CreateVerifier)
        ).AddTo(core.LeaderTasks);
        core.Loops.Add(("state-hash", core.Hashes.RunAsync));
    }
}
