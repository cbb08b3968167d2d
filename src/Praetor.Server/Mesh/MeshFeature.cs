namespace Praetor.Server.Mesh;

/// <summary>Adds the methods for discovery chains, the service topology and the reports of proxies.</summary>
internal static class MeshFeature
{
    /// <returns>The proxy reports, from which the diagnosis feature derives findings.</returns>
    public static ProxyReportHandlers AddTo(ServerCore core)
    {
        new DiscoveryChainHandlers(core.Queries, core.Settings).AddTo(core.Methods);
        new TopologyHandlers(core.Queries, core.Proposals, core.Settings).AddTo(core.Methods);
        var reports = new ProxyReportHandlers(
            core.Seams.Lan,
            core.Store,
            core.Raft,
            core.Settings.MemoryBytes,
            core.Time
        );
        reports.AddTo(core.Methods, core.LeaderTasks);
        return reports;
    }
}
