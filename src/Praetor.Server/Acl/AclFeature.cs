using Praetor.Server.Acl.Login;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Acl.Replication;
using Praetor.Server.Acl.Resolution;
using Praetor.Server.Acl.Teams;
using Praetor.Server.Machines;

namespace Praetor.Server.Acl;

/// <summary>
/// Adds the <c>ACL.*</c> methods, and the leader tasks that create, expire and replicate ACL objects.
/// </summary>
internal static class AclFeature
{
    /// <returns>The writer with which other features create tokens.</returns>
    public static TokenWriter AddTo(ServerCore core)
    {
        var methods = new AclMethodTable(core.Methods, core.Settings);
        var revocations = new Revocations(core.Store, core.Proposals, core.Directory, core.Logger<Revocations>());
        var writer = new TokenWriter(core.Proposals, core.Store, revocations, core.Settings, core.Seams.Ids, core.Time);
        var resetFiles = core.Seams.OperatorFiles ?? core.Seams.Disk;
        new BootstrapHandler(core.Proposals, core.Store, writer, resetFiles, core.Logger<BootstrapHandler>()).AddTo(
            methods
        );
        AuthorizeHandler.AddTo(methods);
        new TokenReadHandlers(core.Queries, core.Store, core.Callers, core.Settings, core.Time).AddTo(methods);
        new TokenListHandlers(core.Queries, core.Settings, core.Time).AddTo(methods);
        new TokenWriteHandlers(writer, core.Store, core.Raft, core.Time).AddTo(methods);
        new TeamTokenHandlers(writer, core.Store, core.Queries, core.Journal, core.Time).AddTo(methods);
        new PolicyHandlers(core.Proposals, core.Queries, core.Store, core.Seams.Ids).AddTo(methods);
        new RoleHandlers(core.Proposals, core.Queries, core.Store, core.Seams.Ids).AddTo(methods);
        new AclLogin(core.Proposals, core.Store, core.Settings, core.Seams).AddTo(
            methods,
            core.Queries,
            writer,
            core.Raft
        );

        new AclInitialisation(
            core.Proposals,
            core.Store,
            writer,
            core.Settings,
            core.Time,
            core.Logger<AclInitialisation>()
        ).AddTo(core.LeaderTasks);
        new TokenExpiry(core.Proposals, core.Store, core.Settings, core.Time, core.Logger<TokenExpiry>()).AddTo(
            core.LeaderTasks
        );

        var rounds = new ReplicationRounds(
            core.Store,
            core.Proposals,
            core.VersionLimits,
            core.Primary,
            core.Tokens.AgentTokens,
            core.Settings
        );
        var replication = new AclReplication(
            rounds,
            core.Settings,
            core.Metrics,
            core.Jitter,
            core.Time,
            core.Logger<AclReplication>()
        );
        replication.AddTo(core.Methods);
        replication.AddTo(core.LeaderTasks);
        return writer;
    }
}
