using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Acl.Tests.Tokens;

/// <summary>Servers with one token, which has one policy through one role.</summary>
internal sealed class ScriptedServers(TimeProvider time) : IServerLink
{
    public const string Secret = "secret";

    public AclToken Token { get; set; } =
        new()
        {
            AccessorID = "accessor",
            SecretID = Secret,
            Roles = [new AclLink { ID = "role" }],
        };

    public AclPolicy Policy { get; set; } =
        new()
        {
            ID = "policy",
            Name = "p",
            Rules = """key "a" { policy = "read" } key "b" { policy = "deny" }""",
        };

    /// <summary>The response to every call, if not null.</summary>
    public string? Error { get; set; }

    /// <summary>Whether only the leader has the token.</summary>
    public bool FollowersLag { get; set; }

    public TimeSpan ResponseDelay { get; set; } = TimeSpan.FromMilliseconds(10);

    public string Datacenter { get; set; } = "dc1";

    public List<string> Calls { get; } = [];

    public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        Calls.Add(method.Name);
        await Task.Delay(ResponseDelay, time, cancellationToken);
        object response = request switch
        {
            _ when Error is not null => Error,
            QueryOptions query when query.Token != Token.SecretID || (FollowersLag && query.AllowStale) =>
                "rpc error making call: token does not exist: ACL not found",
            AclTokenReadRequest => new AclTokenReply { Token = Token, SourceDatacenter = Datacenter },
            AclRoleBatchRequest when Token.Roles is not null => new AclRoleListReply
            {
                Roles = [new AclRole { ID = "role", Policies = [new AclLink { ID = Policy.ID }] }],
            },
            AclPolicyBatchRequest => new AclPolicyBatchReply { Policies = [Policy] },
            _ => WellKnownErrors.PermissionDenied,
        };
        return response is string error ? RpcError.FromReply(error) : (TReply)response;
    }
}
