using Praetor.Acl.Authorizer;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;
using Praetor.Server.Catalog;
using Praetor.State;

namespace Praetor.Server.Sessions;

/// <summary>Decides who may create, renew and destroy a session, by a <c>session</c> rule or by a team. Pure.</summary>
internal static class SessionPermissions
{
    extension(Authorizer permissions)
    {
        /// <summary>
        /// Authorizes a new session, and returns it with its owners. Teams own it only if no <c>session</c> rule permits
        /// it, so other sessions stay readable for older servers. The client's own list of teams is always discarded.
        /// </summary>
        public RpcResult<Session> AuthorizeCreation(StateView state, Session session)
        {
            if (permissions.RequireWriteOnNode(state, AclResource.Session, session.Node) is not { } denial)
            {
                return session with { Teams = null };
            }

            return permissions.ListSessionTeams(session.Node) is [_, ..] teams
                ? RpcResult.Success(session with { Teams = teams })
                : denial;
        }

        /// <summary>Requires the permission to renew or destroy a stored session.</summary>
        public RpcError? RequireSessionWrite(StateView state, Session stored) =>
            permissions.SharesTeams(stored)
                ? null
                : permissions.RequireWriteOnNode(state, AclResource.Session, stored.Node);
    }
}
