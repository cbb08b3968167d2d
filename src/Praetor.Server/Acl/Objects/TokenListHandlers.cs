using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Acl.Objects;

/// <summary>
/// <c>ACL.TokenList</c> and <c>TokenBatchRead</c>. Secrets are shown only to callers with <c>acl:write</c>.
/// </summary>
internal sealed class TokenListHandlers(BlockingQuery queries, ServerSettings settings, TimeProvider time)
{
    public void AddTo(AclMethodTable table)
    {
        table.Add(AclMethods.TokenList, ServedBy.Leader, ListAsync, inPrimary: _ => !settings.HasLocalTokens);
        table.Add(AclMethods.TokenBatchRead, ServedBy.Leader, BatchReadAsync, inPrimary: _ => !settings.HasLocalTokens);
    }

    private ValueTask<RpcResult<AclTokenListReply>> ListAsync(
        AclTokenListRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.ReadAclAsync<AclTokenListReply>(
            request,
            caller,
            ValidateFilters(request),
            (view, watch, permissions) =>
            {
                var now = time.GetUtcNow();
                var candidates =
                    request.AuthMethod.Length > 0
                        ? view.AclTokensOfAuthMethod(request.AuthMethod, watch)
                        : view.AclTokens(watch);
                var tokens = candidates.Where(token => !token.IsExpired(now) && Matches(request, token));
                return new AclTokenListReply
                {
                    Index = view.AclTokensIndex,
                    Tokens = [.. tokens.Select(token => ToStub(Shown(token, view, permissions)))],
                };
            },
            cancellationToken
        );

    private ValueTask<RpcResult<AclTokenBatchReply>> BatchReadAsync(
        AclTokenBatchRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.ReadAclAsync<AclTokenBatchReply>(
            request,
            caller,
            fault: null,
            (view, watch, permissions) =>
            {
                var tokens = AclSteps.Existing(request.AccessorIDs, id => view.AclTokenByAccessor(id, watch));
                return new AclTokenBatchReply
                {
                    Index = view.AclTokensIndex,
                    Tokens = [.. tokens.Select(token => Shown(token, view, permissions))],
                    Redacted = !permissions.CanSeeTokens(),
                };
            },
            cancellationToken
        );

    private static AclToken Shown(AclToken token, StateView view, Authorizer permissions) =>
        (permissions.CanSeeTokens() ? token : token with { SecretID = AclToken.HiddenSecret }).WithCurrentLinks(view);

    private static string? ValidateFilters(AclTokenListRequest request)
    {
        string[] filters = [request.Policy, request.Role, request.AuthMethod, request.ServiceName];
        if (filters.Count(filter => filter.Length > 0) > 1)
        {
            return "can only filter by one of policy, role, serviceName, or methodName at a time";
        }

        if (request.Policy + request.Role is { Length: > 0 } id)
        {
            return UuidText.ValidateLookup(id, "acl token");
        }

        return null;
    }

    private static bool Matches(AclTokenListRequest request, AclToken token) =>
        (request.IncludeLocal == request.IncludeGlobal || request.IncludeLocal == token.Local)
        && request switch
        {
            { Policy.Length: > 0 } => AclLinks.Has(token.Policies, request.Policy),
            { Role.Length: > 0 } => AclLinks.Has(token.Roles, request.Role),
            { AuthMethod.Length: > 0 } => NameCase.Same(token.AuthMethod, request.AuthMethod),
            { ServiceName.Length: > 0 } => ListServices(token).Contains(request.ServiceName, NameCase.Comparer),
            _ => true,
        };

    private static IEnumerable<string?> ListServices(AclToken token) =>
        (token.TemplatedPolicies ?? [])
            .Where(it => it.TemplateName == PolicyTemplate.Service.Name)
            .Select(it => it.TemplateVariables?.Name)
            .Concat((token.ServiceIdentities ?? []).Select(it => it.ServiceName));

    private static AclTokenStub ToStub(AclToken token) =>
        new()
        {
            AccessorID = token.AccessorID,
            SecretID = token.SecretID,
            Description = token.Description,
            Policies = token.Policies,
            Roles = token.Roles,
            ServiceIdentities = token.ServiceIdentities,
            NodeIdentities = token.NodeIdentities,
            TemplatedPolicies = token.TemplatedPolicies,
            Local = token.Local,
            AuthMethod = token.AuthMethod,
            ExpirationTime = token.ExpirationTime,
            CreateTime = token.CreateTime,
            Hash = token.Hash,
            CreateIndex = token.CreateIndex,
            ModifyIndex = token.ModifyIndex,
        };
}
