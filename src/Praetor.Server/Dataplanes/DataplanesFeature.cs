namespace Praetor.Server.Dataplanes;

/// <summary>Builds the handlers for clients without an agent, which the gRPC server offers.</summary>
internal static class DataplanesFeature
{
    public static DataplaneCalls AddTo(ServerCore core)
    {
        var servers = new ReadyServers(core.Raft, core.Directory, core.Probe, core.Settings, core.Time);
        return new DataplaneCalls(
            core.Store,
            servers,
            core.Tokens,
            core.Limiter,
            core.StateWait,
            core.Settings,
            core.Leaving
        );
    }
}
