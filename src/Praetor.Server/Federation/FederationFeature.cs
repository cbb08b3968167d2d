namespace Praetor.Server.Federation;

/// <summary>
/// Adds the methods for federation states, and the leader tasks that write, prune and replicate them.
/// </summary>
internal static class FederationFeature
{
    public static GatewayLocator AddTo(ServerCore core)
    {
        var log = new FederationLog(core.Proposals, core.Directory, core.Settings);
        var tokens = core.Seams.AgentTokens;
        var gateways = new GatewayLocator(
            () => GatewayLocator.StatesIn(core.Store.View(), core.Settings.Datacenter),
            core.Settings,
            core.NewRandom()
        );
        new FederationHandlers(core.Queries, log, core.Settings, core.Time).AddTo(core.Methods);
        new FederationWriter(
            core.Store,
            log,
            core.Primary,
            core.Settings,
            tokens,
            core.Time,
            core.Logger<FederationWriter>()
        ).AddTo(core.LeaderTasks);
        new FederationPruning(
            core.Store,
            log,
            core.Directory,
            core.Settings,
            core.Time,
            core.Logger<FederationPruning>()
        ).AddTo(core.LeaderTasks);
        new FederationReplication(
            core.Store,
            log,
            core.Primary,
            gateways,
            core.Settings,
            tokens,
            core.Time,
            core.Logger<FederationReplication>()
        ).AddTo(core.LeaderTasks, core.Metrics.FederationReplication, core.Jitter);
        return gateways;
    }
}
