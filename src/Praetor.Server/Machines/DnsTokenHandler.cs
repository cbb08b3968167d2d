using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.Model.Settings;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Machines;

/// <summary>
/// Gives the cluster's DNS token to agents. See docs/internals/machines.md. The caller needs <c>node:write</c>, which
/// the token of a service lacks.
/// </summary>
internal sealed class DnsTokenHandler(BlockingQuery queries)
{
    public void AddTo(MethodTable table) => table.Add(SettingsMethods.GetDnsToken, ServedBy.UpToDateServer, GetAsync);

    private ValueTask<RpcResult<DnsTokenReply>> GetAsync(
        NodeSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<DnsTokenReply>(
            request,
            caller,
            _ => caller.Permissions.Require(AclResource.Node, AclAccess.Write, request.Node),
            (state, watch, _) =>
            {
                var reply = new DnsTokenReply { Index = Math.Max(state.AclTokensIndex, state.AclPoliciesIndex) };
                if (state.AclTokenByAccessor(DnsAccess.Accessor, watch) is not { } token)
                {
                    return reply;
                }

                return Validate(token, state, watch) is { } fault
                    ? reply with
                    {
                        Fault = fault,
                    }
                    : reply with
                    {
                        Secret = token.SecretID,
                    };
            },
            cancellationToken
        );

    /// <summary>
    /// Checks that the DNS token grants no more than DNS needs, because every node receives its secret.
    /// </summary>
    private static string? Validate(AclToken token, StateView state, WatchSet? watch)
    {
        if (
            token
            is not {
                Roles: null or [],
                ServiceIdentities: null or [],
                NodeIdentities: null or [],
                TemplatedPolicies: null or [],
            }
        )
        {
            return "the DNS token has a role, an identity or a templated policy, but may have only policies";
        }

        return (token.Policies ?? [])
            .Select(link => state.AclPolicyById(link.ID, watch))
            .OfType<AclPolicy>()
            .Select(static policy => DnsPolicy.Validate(policy.Name, policy.Rules))
            .FirstOrDefault(static fault => fault is not null);
    }
}
