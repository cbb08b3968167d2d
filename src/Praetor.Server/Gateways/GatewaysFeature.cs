namespace Praetor.Server.Gateways;

/// <summary>Adds the leader task that binds routes to API gateways.</summary>
internal static class GatewaysFeature
{
    public static void AddTo(ServerCore core) =>
        new ApiGatewayController(
            core.Store,
            core.Proposals,
            core.Settings,
            core.Time,
            core.Logger<ApiGatewayController>()
        ).AddTo(core.LeaderTasks);
}
