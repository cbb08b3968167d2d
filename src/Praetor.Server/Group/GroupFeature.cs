using Praetor.Server.Autopilot;
using Praetor.Server.Versions;

namespace Praetor.Server.Group;

/// <summary>
/// Adds the status and operator methods, and the loops that bootstrap Raft and keep its peers up to date.
/// </summary>
internal static class GroupFeature
{
    public static GroupLoop AddTo(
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

        var bootstrap = new GroupBootstrap(
            core.Raft,
            core.LocalId,
            core.Seams.Lan,
            core.Seams.Remote,
            core.Settings,
            core.Time,
            core.Logger<GroupBootstrap>()
        );
        core.Loops.Add(("bootstrap", bootstrap.RunAsync));
        var identity = new ClusterIdLoop(core.Raft, core.Directory, core.Seams, core.Logger<ClusterIdLoop>());
        core.Loops.Add(("raft cluster ID", identity.RunAsync));

        var reconciler = new GroupReconciler(
            core.Raft,
            core.LocalId,
            new NewcomerCheck(core.Raft, core.Seams.Remote, core.Settings, core.Time),
            core.Directory,
            versions,
            core.NewRandom(),
            core.Logger<GroupReconciler>()
        );
        var loop = new GroupLoop(core.Seams.Lan, core.Raft.Identity, reconciler, autopilot, core.Settings, core.Time);
        loop.AddTo(core.LeaderTasks);
        return loop;
    }
}
