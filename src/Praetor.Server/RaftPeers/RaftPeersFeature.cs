using Praetor.Consensus;
using Praetor.Server.Autopilot;
using Praetor.Server.Versions;

namespace Praetor.Server.RaftPeers;

/// <summary>
/// Adds the status and operator methods, and the loops that bootstrap Raft and keep its peers up to date.
/// </summary>
internal static class RaftPeersFeature
{
    public static RaftPeersLoop AddTo(
        ServerCore core,
        AutopilotDuty autopilot,
        ProgressReader progress,
        VersionChanges versions
    )
    {
        new StatusHandlers(core.Raft, core.LocalId, core.Quota).AddTo(core.Methods);
        new OperatorHandlers(core.Raft, core.Store, core.Proposals, core.Directory, progress, autopilot).AddTo(
            core.Methods
        );

        var bootstrap = new ClusterBootstrap(
            core.Raft,
            new RaftServer(core.LocalId, core.LocalAddress, Suffrage.Voter),
            core.Seams,
            core.Settings,
            core.Logger<ClusterBootstrap>()
        );
        core.Loops.Add(("bootstrap", bootstrap.RunAsync));
        var identity = new ClusterIdLoop(core.Raft, core.Directory, core.Seams, core.Logger<ClusterIdLoop>());
        core.Loops.Add(("raft cluster ID", identity.RunAsync));
        core.Loops.Add(("lost disk", core.LostDisk.RunAsync));

        var reconciler = new RaftPeersReconciler(
            core.Raft,
            core.LocalId,
            new NewcomerCheck(core.Raft, core.Seams.Remote, core.Settings, core.Time),
            core.Directory,
            versions,
            core.NewRandom(),
            core.Logger<RaftPeersReconciler>()
        );
        var loop = new RaftPeersLoop(
            core.Seams.Lan,
            core.Raft.Identity,
            reconciler,
            autopilot,
            core.Settings,
            core.Time
        );
        loop.AddTo(core.LeaderTasks);
        return loop;
    }
}
