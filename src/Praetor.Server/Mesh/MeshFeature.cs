namespace Praetor.Server.Mesh;

/// <summary>Adds the methods for discovery chains, the service topology and the reports of proxies.</summary>
internal static class MeshFeature
{
    public static void AddTo(ServerCore core)
    {
        new DiscoveryChainHandlers(core.Queries, core.Settings).AddTo(core.Methods);
        new TopologyHandlers(core.Queries, core.Proposals, core.Settings).AddTo(core.Methods);
        new ProxyReportHandlers(core.Seams.Lan, core.Store, core.Raft, core.Time).AddTo(core.Methods);
    }
}
