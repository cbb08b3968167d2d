namespace Praetor.Server.Catalog;

/// <summary>Adds the catalog and health methods, and the leader task that registers the gossip members.</summary>
internal static class CatalogFeature
{
    public static void AddTo(ServerCore core)
    {
        new CatalogReadHandlers(
            core.Queries,
            core.Store,
            core.Directory,
            core.Settings,
            core.Seams.Servers,
            core.Metrics.Lookups
        ).AddTo(core.Methods);
        new CatalogWriteHandlers(core.Proposals, core.Store, core.RecordLocks).AddTo(core.Methods);
        new HealthHandlers(core.Queries, core.Settings).AddTo(core.Methods);
        new DumpHandlers(core.Queries).AddTo(core.Methods);
        new SummaryHandler(core.Queries, core.Seams.Lan).AddTo(core.Methods);
        new OverviewHandlers(core.Store, core.Time).AddTo(core.Methods);
        new UsageHandlers(core.Queries, core.Directory, core.Forwarding, core.Settings).AddTo(core.Methods);
        new MemberReconciler(
            core.Seams.Lan,
            core.Directory,
            core.Store,
            core.Proposals,
            core.Settings,
            core.Metrics.Leadership,
            core.Logger<MemberReconciler>()
        ).AddTo(core.LeaderTasks);
    }
}
