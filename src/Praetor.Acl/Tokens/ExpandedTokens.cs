using Praetor.Acl.Rules;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Permissions = Praetor.Acl.Authorizer.Authorizer;

namespace Praetor.Acl.Tokens;

/// <summary>Computes the permissions of a token from the reply to an expanded read.</summary>
public static class ExpandedTokens
{
    public static RpcResult<Permissions> ToPermissions(RpcResult<AclTokenReply> result, string datacenter)
    {
        if (!result.TryGet(out var reply, out var error))
        {
            return error.IsAclDisabled ? Permissions.ManageAll : error;
        }

        if (reply.Token is not { } token)
        {
            return RpcError.TokenNotFound;
        }

        if (token.Local && reply.SourceDatacenter != datacenter)
        {
            return TokenErrors.LocalIn(reply.SourceDatacenter);
        }

        var (sources, _) = RuleSource.From(
            token,
            reply.ExpandedRoles ?? [],
            id => reply.ExpandedPolicies?.FirstOrDefault(policy => policy.ID == id),
            datacenter
        );
        var elsewhere =
            from policy in reply.ExpandedPolicies ?? []
            where policy.Datacenters is [_, ..] && !policy.Datacenters.Contains(datacenter)
            select policy.Name;
        return new RuleSets(reply.AgentAclDefaultPolicy == "allow").Get(sources).TryGet(out var rules, out error)
            ? new Permissions(rules, token.AccessorID)
            {
                Token = token,
                Sources = sources,
                PoliciesElsewhere = [.. elsewhere],
            }
            : error;
    }
}
