namespace Praetor.Server.ExternalChecks;

/// <summary>Adds the leader task that checks external services, and the methods for its cluster setting.</summary>
internal static class ExternalChecksFeature
{
    public static void AddTo(ServerCore core)
    {
        new ExternalCheckHandlers(core.Store, core.Proposals, core.Queries, core.Directory).AddTo(core.Methods);
        if (core.Seams.Prober is { } prober)
        {
            new ExternalCheckLoop(
                core.Store,
                core.Proposals,
                core.Directory,
                prober,
                core.Time,
                core.Logger<ExternalCheckLoop>()
            ).AddTo(core.LeaderTasks, core.NewRandom());
        }
    }
}
