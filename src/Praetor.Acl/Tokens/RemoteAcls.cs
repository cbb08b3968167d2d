using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;

namespace Praetor.Acl.Tokens;

/// <summary>
/// Asks servers for a token, its roles and its policies, and caches the replies. A client agent asks the servers of its
/// datacenter; a server of a secondary datacenter asks those of the primary one. From any thread.
/// </summary>
internal sealed partial class RemoteAcls(AclSettings settings, TokenSeams seams, ChildTasks tasks, ILogger logger)
{
    // Limits the cache of shared policy texts. An eviction only costs another copy of the text.
    private const int TextsGenerationSize = 1024;

    // Without a leader, the follower's denial is returned, so that the client need not wait for an election.
    private static readonly TimeSpan LeaderWaitMax = TimeSpan.FromSeconds(1);

    private readonly ReplyCache<AclTokenReply> _tokens = new(settings.TokenTtl, settings, tasks, seams.Time);
    private readonly ReplyCache<AclRoleListReply> _roles = new(settings.RoleTtl, settings, tasks, seams.Time);
    private readonly ReplyCache<AclPolicyBatchReply> _policies = new(settings.PolicyTtl, settings, tasks, seams.Time);
    private readonly BoundedCache<string, string> _ruleTexts = new(TextsGenerationSize);

    private readonly RateLimitedLog _outages = new(seams.Time, TimeSpan.FromMinutes(1));

    public ValueTask<RpcResult<CachedReply<AclTokenReply>>> TokenAsync(
        string secret,
        CancellationToken cancellationToken
    )
    {
        var request = new AclTokenReadRequest
        {
            Datacenter = seams.ServersDatacenter,
            Token = secret,
            TokenID = secret,
            TokenIDType = AclTokenReadRequest.BySecret,
        };
        return _tokens.GetAsync(
            secret,
            stopping => CallServerAsync(AclMethods.TokenRead, request, stopping),
            cancellationToken
        );
    }

    public ValueTask<RpcResult<CachedReply<AclRoleListReply>>> RolesAsync(
        string secret,
        string[] ids,
        CancellationToken cancellationToken
    )
    {
        var request = new AclRoleBatchRequest
        {
            Datacenter = seams.ServersDatacenter,
            Token = secret,
            RoleIDs = ids,
        };
        return _roles.GetAsync(
            BuildKey(secret, ids),
            stopping => CallServerAsync(AclMethods.RoleResolve, request, stopping),
            cancellationToken
        );
    }

    public ValueTask<RpcResult<CachedReply<AclPolicyBatchReply>>> PoliciesAsync(
        string secret,
        string[] ids,
        CancellationToken cancellationToken
    )
    {
        var request = new AclPolicyBatchRequest
        {
            Datacenter = seams.ServersDatacenter,
            Token = secret,
            PolicyIDs = ids,
        };
        return _policies.GetAsync(
            BuildKey(secret, ids),
            async stopping =>
                (await CallServerAsync(AclMethods.PolicyResolve, request, stopping)).TryGet(
                    out var reply,
                    out var error
                )
                    ? RpcResult.Success(reply with { Policies = [.. (reply.Policies ?? []).Select(WithSharedText)] })
                    : error,
            cancellationToken
        );
    }

    /// <summary>
    /// Drops a cached token and its roles. Called when a server has rejected their links, which means that one of them
    /// has changed.
    /// </summary>
    public void Invalidate(string secret, string[] roleIds)
    {
        _tokens.Remove(secret);
        _roles.Remove(BuildKey(secret, roleIds));
    }

    // Replies are cached for each token, and thousands of tokens may have the same large policy.
    private AclPolicy WithSharedText(AclPolicy policy) =>
        policy with
        {
            Rules = _ruleTexts.Find(policy.Rules) ?? _ruleTexts.Set(policy.Rules, policy.Rules),
        };

    // The key includes the secret, because the server's reply depends on the requesting token.
    private static string BuildKey(string secret, string[] ids) => string.Join(' ', [secret, .. ids]);

    /// <summary>
    /// Calls any server, and retries at the leader after a denial, because a follower may not have a new token yet.
    /// </summary>
    private async ValueTask<RpcResult<TReply>> CallServerAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken stopping
    )
        where TRequest : QueryOptions
    {
        var result = await seams.Servers.CallAsync(method, request with { AllowStale = true }, stopping);
        if (result.Error is { IsOutage: true } outage && _outages.IsDue(out _))
        {
            LogOutage(logger, settings.DownPolicy, outage.Text);
        }

        if (result.Error is not { Kind: RpcErrorKind.PermissionDenied })
        {
            return result;
        }

        using var deadline = new CancellationTokenSource(LeaderWaitMax, seams.Time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, stopping);
        try
        {
            return await seams.Servers.CallAsync(method, request, ended.Token) is { Error: null } newest
                ? newest
                : result;
        }
        catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
        {
            return result;
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "Cannot reach a server to resolve ACL tokens, so acl.down_policy applies until a server responds: "
            + "down_policy={DownPolicy} error={Error}"
    )]
    private static partial void LogOutage(ILogger logger, string downPolicy, string error);
}
