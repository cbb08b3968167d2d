using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Acl.Resolution;

/// <summary>
/// <c>ACL.TokenRead</c>, <c>PolicyResolve</c> and <c>RoleResolve</c>: how other agents resolve a token. Knowing a
/// secret is enough to read its token with its roles and policies; a read by accessor needs <c>acl:read</c>.
/// </summary>
internal sealed class TokenReadHandlers(
    BlockingQuery queries,
    StateStore store,
    CallerPermissions callers,
    ServerSettings settings,
    TimeProvider time
)
{
    public void AddTo(AclMethodTable table)
    {
        var byAccessor = new MethodEntry<AclTokenReadRequest, AclTokenReply>(
            AclMethods.TokenRead,
            ServedBy.Leader,
            ByAccessorAsync,
            ResolvesToken: true,
            Redirect: null
        );
        table.Add(
            AclMethods.TokenRead,
            ServedBy.Leader,
            (request, caller, cancellationToken) =>
                IsByAccessor(request)
                    ? callers.RunAsync(byAccessor, request, caller.IsStateConfirmed, cancellationToken)
                    : BySecretAsync(request, caller, cancellationToken),
            resolvesToken: false,
            inPrimary: it => IsByAccessor(it) ? !settings.HasLocalTokens : !IsReplicated(it.TokenID)
        );
        table.Add(
            AclMethods.PolicyResolve,
            ServedBy.Leader,
            ResolvePoliciesAsync,
            resolvesToken: false,
            inPrimary: it => !IsReplicated(GetSecret(it))
        );
        table.Add(
            AclMethods.RoleResolve,
            ServedBy.Leader,
            ResolveRolesAsync,
            resolvesToken: false,
            inPrimary: it => !IsReplicated(GetSecret(it))
        );
    }

    private static bool IsByAccessor(AclTokenReadRequest request) =>
        request.TokenIDType == AclTokenReadRequest.ByAccessor;

    private static string GetSecret(AclQuery request) =>
        request.Token.Length > 0 ? request.Token : AnonymousToken.Secret;

    /// <summary>
    /// Whether this secondary datacenter can resolve a secret locally. The first token replication writes the anonymous
    /// token last.
    /// </summary>
    private bool IsReplicated(string secret)
    {
        var view = store.View();
        return settings.HasLocalTokens
            && view.AclTokenBySecret(secret) switch
            {
                null => AclInitialisation.IsDone(view),
                { Local: true } => true,
                var token => AclInitialisation.HasCopiedPolicies(view)
                    && (token.Roles is null or [] || view.AclRolesIndex > 0),
            };
    }

    private ValueTask<RpcResult<AclTokenReply>> ByAccessorAsync(
        AclTokenReadRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.ReadAclAsync<AclTokenReply>(
            request,
            caller,
            UuidText.ValidateLookup(request.TokenID, "acl token"),
            (view, watch, permissions) =>
                BuildReply(request, view, view.AclTokenByAccessor(request.TokenID, watch), !permissions.CanSeeTokens()),
            cancellationToken
        );

    private async ValueTask<RpcResult<AclTokenReply>> BySecretAsync(
        AclTokenReadRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (settings.IsPrimary && !request.AllowStale && !AclInitialisation.IsDone(store.View()))
        {
            return RpcError.NoLeader;
        }

        return await queries.RunAsync<AclTokenReply>(
            request,
            caller,
            (view, watch, _) =>
                BuildReply(request, view, view.AclTokenBySecret(request.TokenID, watch), isRedacted: false),
            cancellationToken
        );
    }

    private RpcResult<AclTokenReply> BuildReply(
        AclTokenReadRequest request,
        StateView view,
        AclToken? token,
        bool isRedacted
    )
    {
        if (token is null || token.IsExpired(time.GetUtcNow()))
        {
            return AclErrors.Missing("token");
        }

        var reply = new AclTokenReply
        {
            Index = view.AclTokensIndex,
            Token = (isRedacted ? token with { SecretID = AclToken.HiddenSecret } : token).WithCurrentLinks(view),
            Redacted = isRedacted,
            SourceDatacenter = settings.Datacenter,
        };
        return request.Expanded ? Expanded(reply, token, view) : reply;
    }

    private AclTokenReply Expanded(AclTokenReply reply, AclToken token, StateView view)
    {
        var roles = AclLinks.ListRoles(token, view);
        var synthetic = SyntheticPolicies.Create(token).Concat(roles.SelectMany(SyntheticPolicies.Create));
        return reply with
        {
            ExpandedPolicies =
            [
                .. AclSteps.Existing(AclLinks.ListPolicyIds(token, view), id => view.AclPolicyById(id)),
                .. synthetic.DistinctBy(policy => policy.ID),
            ],
            ExpandedRoles = roles is [] ? null : roles,
            AgentAclDefaultPolicy = settings.Acl.DefaultPolicy,
            AgentAclDownPolicy = settings.Acl.DownPolicy,
            ResolvedByAgent = settings.NodeName,
        };
    }

    private async ValueTask<RpcResult<AclPolicyBatchReply>> ResolvePoliciesAsync(
        AclPolicyBatchRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        AuthorizeUnlinked(request, request.PolicyIDs, AclLinks.ListPolicyIds)
        ?? await queries.RunAsync<AclPolicyBatchReply>(
            request with
            {
                MinQueryIndex = 0,
            },
            caller,
            (view, _, _) =>
                new AclPolicyBatchReply
                {
                    Policies = AclSteps.Existing(request.PolicyIDs, id => view.AclPolicyById(id)),
                },
            cancellationToken
        );

    private async ValueTask<RpcResult<AclRoleListReply>> ResolveRolesAsync(
        AclRoleBatchRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        AuthorizeUnlinked(request, request.RoleIDs, static (token, _) => (token.Roles ?? []).Select(link => link.ID))
        ?? await queries.RunAsync<AclRoleListReply>(
            request with
            {
                MinQueryIndex = 0,
            },
            caller,
            (view, _, _) =>
                new AclRoleListReply
                {
                    Roles = AclSteps.Existing(request.RoleIDs, id => view.AclRoleById(id)?.WithCurrentLinks(view)),
                },
            cancellationToken
        );

    /// <summary>
    /// Denies IDs that the caller's token does not link to. The denial tells an agent that its cached token is out of
    /// date.
    /// </summary>
    private RpcError? AuthorizeUnlinked(
        AclQuery request,
        IReadOnlyList<string>? ids,
        Func<AclToken, StateView, IEnumerable<string>> linked
    )
    {
        var view = store.View();
        if (view.AclTokenBySecret(GetSecret(request)) is not { } token || token.IsExpired(time.GetUtcNow()))
        {
            return RpcError.TokenNotFound;
        }

        return (ids ?? []).Except(linked(token, view), NameCase.Comparer).Any() ? RpcError.PermissionDenied : null;
    }
}
