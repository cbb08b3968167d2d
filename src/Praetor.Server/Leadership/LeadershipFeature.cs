using Praetor.Server.Intentions;

namespace Praetor.Server.Leadership;

/// <summary>Adds the leader task that writes the feature flags.</summary>
internal static class LeadershipFeature
{
    public static void AddTo(ServerCore core, IntentionMigration intentions) =>
        new FeatureFlagWriter(
            core.Store,
            core.Proposals,
            core.Directory,
            intentions,
            core.Settings,
            core.Seams.Ids,
            core.Logger<FeatureFlagWriter>()
        ).AddTo(core.LeaderTasks);
}
