namespace Praetor.Server.PeerStreams;

/// <summary>
/// Adds the methods that list exported services, and the leader tasks that accept and dial peering streams.
/// </summary>
internal static class PeerStreamsFeature
{
    public static (StreamParts Streams, StreamAcceptor Acceptor) AddTo(ServerCore core)
    {
        new ExportHandlers(core.Queries, core.Settings).AddTo(core.Methods);
        var streams = new StreamParts
        {
            Store = core.Store,
            Proposals = core.Proposals,
            Statuses = new StreamStatuses(),
            Settings = core.Settings,
            Versions = core.VersionLimits,
            Certificates = core.Seams.Certificates,
            Time = core.Time,
            Logger = core.Logger<StreamSession>(),
        };
        var acceptor = new StreamAcceptor(streams);
        if (core.Settings.IsPeeringEnabled)
        {
            acceptor.AddTo(core.LeaderTasks);
            if (core.Seams.Peers is { } peers)
            {
                new StreamDialing(streams, peers, core.Jitter).AddTo(core.LeaderTasks);
            }
        }

        return (streams, acceptor);
    }
}
