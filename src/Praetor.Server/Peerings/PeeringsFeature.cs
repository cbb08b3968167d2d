using Praetor.Server.PeerStreams;

namespace Praetor.Server.Peerings;

/// <summary>Adds the methods for cluster peerings, and the leader task that removes deleted peerings.</summary>
internal static class PeeringsFeature
{
    public static void AddTo(ServerCore core, StreamStatuses statuses)
    {
        new PeeringReadHandlers(core.Queries, statuses, core.Settings).AddTo(core.Methods);
        new PeeringWriteHandlers(core.Store, core.Proposals, core.Settings, core.Seams.Ids, core.Time).AddTo(
            core.Methods
        );
        new PeeringTokenHandlers(
            core.Store,
            core.Proposals,
            core.Settings,
            core.Seams.Ids,
            core.Logger<PeeringTokenHandlers>()
        ).AddTo(core.Methods);
        new EstablishHandler(core.Store, core.Proposals, statuses, core.Settings, core.Seams).AddTo(core.Methods);
        new PeeringRemoval(core.Store, core.Proposals, statuses, core.Time, core.Logger<PeeringRemoval>()).AddTo(
            core.LeaderTasks
        );
    }
}
