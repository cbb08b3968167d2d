using System.Text;
using Praetor.Acl.Rules;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.Model.Sessions;

namespace Praetor.Acl.Authorizer;

/// <summary>
/// Decides what a <c>team</c> rule permits. With <c>read</c>, a token has the team's sessions. With <c>write</c>, it
/// also manages the team's tokens.
/// </summary>
public static class TeamPermissions
{
    private static readonly RpcError NotGlobal = RpcError.Denied(
        "a team's tokens are valid in all datacenters, so managing them needs acl:write, or team:write in all "
            + "datacenters. Use a global token whose policies are not limited to datacenters, in a cluster with "
            + "default_policy = \"deny\". For a login, set -token-locality global on the auth method"
    );

    extension(Authorizer permissions)
    {
        /// <summary>Whether a <c>team</c> rule makes the token a member. <c>acl:write</c> alone does not.</summary>
        public bool IsTeamMember => permissions.Rules.Teams.Count > 0;

        /// <summary>
        /// The teams that own a session which this token creates on a node. The list is empty if no <c>team</c> rule
        /// permits such a session.
        /// </summary>
        public IReadOnlyList<string> ListSessionTeams(string node) =>
            DeniesSessions(permissions, node) ? [] : permissions.Rules.Teams;

        /// <summary>Whether teams own the session, and the token is a member of all of them.</summary>
        public bool SharesTeams(Session session) =>
            session.Teams is [_, ..] owners
            && owners.All(permissions.Rules.Teams.Contains)
            && !DeniesSessions(permissions, session.Node);

        /// <summary>Requires the permission to list and delete a team's tokens.</summary>
        public RpcError? RequireTeamAdmin(string team)
        {
            if (permissions.CanSeeTokens())
            {
                return null;
            }

            // This comes first, because a policy that is limited to another datacenter grants nothing here.
            return permissions.HoldsInAllDatacenters
                ? permissions.Require(AclResource.Team, AclAccess.Write, team)
                : NotGlobal;
        }

        /// <summary>Requires the permissions of a service identity, so that a caller grants only what it has.</summary>
        public RpcError? RequireIdentity(string service)
        {
            if (permissions.CanSeeTokens())
            {
                return null;
            }

            return permissions.RequireServiceWrite(service)
                ?? permissions.RequireServiceWrite($"{service}-sidecar-proxy")
                ?? RequireReadAll(permissions, AclResource.Service)
                ?? RequireReadAll(permissions, AclResource.Node);
        }

        /// <summary>Requires every policy of a role, whose links must be current. Rules are never compared.</summary>
        public RpcError? RequireRole(AclRole role)
        {
            if (permissions.CanSeeTokens())
            {
                return null;
            }

            if (
                role is not { ServiceIdentities: null or [], NodeIdentities: null or [], TemplatedPolicies: null or [] }
            )
            {
                return RpcError.Denied(
                    $"the role {role.Name} has an identity or a templated policy, so only a token with acl:write can grant it"
                );
            }

            return
                (role.Policies ?? []).FirstOrDefault(link => permissions.Sources.All(it => it.Id != link.ID))
                    is { } lacked
                ? RpcError.Denied(
                    $"the role {role.Name} has the policy {lacked.Name}, which your token lacks. Ask an operator to add that policy to the administrator's role too"
                )
                : null;
        }
    }

    private static RpcError? RequireReadAll(Authorizer permissions, AclResource resource) =>
        permissions.AllowsPrefix(resource, AclAccess.Read, [])
            ? null
            : RpcError.Denied(
                $"a service identity has {resource.Name}:read on every {resource.Name}, which your token lacks"
            );

    /// <summary>An explicit <c>deny</c> for a node's sessions also applies to the sessions of teams.</summary>
    private static bool DeniesSessions(Authorizer permissions, string node)
    {
        var name = Encoding.UTF8.GetBytes(node);
        var rule =
            permissions.Rules.FindDenialOfOtherSpelling(AclResource.Session, AclAccess.Read, name)
            ?? permissions.Rules.Decide(AclResource.Session, AclAccess.Read, name);
        return rule is { Level: RuleLevel.Deny };
    }
}
