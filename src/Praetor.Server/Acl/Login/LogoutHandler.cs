using Praetor.Consensus.Driver;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Acl.Login;

/// <summary>
/// Handles <c>ACL.Logout</c>, which lets the holder of a login token delete it without any permission.
/// </summary>
internal sealed class LogoutHandler(TokenWriter writer, StateStore store, RaftNode raft, TimeProvider time)
{
    public void AddTo(AclMethodTable table) =>
        table.Add(AclMethods.Logout, ServedBy.Leader, LogoutAsync, resolvesToken: false, inPrimary: IsGlobal);

    // If a follower lacks the token, it may be a new local token. If the leader lacks the token, it can exist only in
    // the primary datacenter.
    private bool IsGlobal(AclLogoutRequest request) =>
        store.View().AclTokenBySecret(request.Token) is { } token ? !token.Local : raft.ServesNewest;

    private async ValueTask<RpcResult<bool>> LogoutAsync(
        AclLogoutRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (store.View().AclTokenBySecret(request.Token) is not { } token || token.IsExpired(time.GetUtcNow()))
        {
            return RpcError.TokenNotFound;
        }

        return token.AuthMethod.Length == 0
            ? RpcError.Denied("token wasn't created via login")
            : await writer.DeleteAsync(token.AccessorID, caller.Author, cancellationToken) ?? RpcResult.Success(true);
    }
}
