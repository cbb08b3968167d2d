using Praetor.Acl.Tokens;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Ids;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Acl.Objects;

/// <summary>
/// <c>ACL.TokenSet</c>, <c>TokenClone</c> and <c>TokenDelete</c>. Global tokens are written in the primary datacenter.
/// </summary>
internal sealed class TokenWriteHandlers(TokenWriter writer, StateStore store, RaftNode raft, TimeProvider time)
{
    public void AddTo(AclMethodTable table)
    {
        table.Add(AclMethods.TokenSet, ServedBy.Leader, SetAsync, inPrimary: it => !it.AclToken.Local);
        table.Add(
            AclMethods.TokenClone,
            ServedBy.Leader,
            CloneAsync,
            inPrimary: it => IsGlobal(it.AclToken.AccessorID)
        );
        table.Add(AclMethods.TokenDelete, ServedBy.Leader, DeleteAsync, inPrimary: it => IsGlobal(it.TokenID));
    }

    // If a follower lacks the token, it may be a new local token. If the leader lacks the token, it can exist only in
    // the primary datacenter.
    private bool IsGlobal(string accessor) =>
        store.View().AclTokenByAccessor(accessor) is { } token ? !token.Local : raft.ServesNewest;

    private async ValueTask<RpcResult<AclToken>> SetAsync(
        AclTokenSetRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        caller.AuthorizeAclWrite()
        ?? await (
            request.Create || request.AclToken.AccessorID.Length == 0
                ? writer.CreateAsync(request.AclToken, isFromLogin: false, caller.Author, cancellationToken)
                : writer.UpdateAsync(request.AclToken, caller.Author, cancellationToken)
        );

    private async ValueTask<RpcResult<AclToken>> CloneAsync(
        AclTokenSetRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var (requested, view) = (request.AclToken, store.View());
        if (caller.AuthorizeAclWrite(UuidText.ValidateLookup(requested.AccessorID, "acl token")) is { } rejection)
        {
            return rejection;
        }

        if (view.AclTokenByAccessor(requested.AccessorID) is not { } original || original.IsExpired(time.GetUtcNow()))
        {
            return AclErrors.Missing("token");
        }

        if (original.AuthMethod.Length > 0)
        {
            return RpcError.Invalid("Cannot clone a token created from an auth method");
        }

        var clone = original.WithCurrentLinks(view) with
        {
            AccessorID = "",
            SecretID = "",
            Description = requested.Description.Length > 0 ? requested.Description : original.Description,
        };
        return await writer.CreateAsync(clone, isFromLogin: false, caller.Author, cancellationToken);
    }

    private async ValueTask<RpcResult<string>> DeleteAsync(
        AclTokenDeleteRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var accessor = request.TokenID;
        if (caller.AuthorizeAclWrite(ValidateDeletion(accessor, caller)) is { } denial)
        {
            return denial;
        }

        return await writer.DeleteAsync(accessor, caller.Author, cancellationToken) ?? RpcResult.Success(accessor);
    }

    private string? ValidateDeletion(string accessor, Caller caller)
    {
        if (!UuidText.IsValid(accessor))
        {
            return "Accessor ID is missing or an invalid UUID";
        }

        if (accessor == AnonymousToken.AccessorId)
        {
            return "Delete operation not permitted on the anonymous token";
        }

        if (store.View().AclTokenByAccessor(accessor)?.SecretID == caller.Token)
        {
            return "Deletion of the request's authorization token is not permitted";
        }

        return null;
    }
}
