using Praetor.Acl.Tokens;
using Praetor.Model.Acl;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Commands;
using Praetor.State.Watches;

namespace Praetor.Server.Acl.Replication;

internal sealed partial class ReplicationRounds
{
    private static readonly RpcError Redacted = RpcError.Invalid(
        "failed to retrieve unredacted tokens - replication token in use does not grant acl:write"
    );

    // The index of the auth methods when the tokens were last listed without waiting.
    private ulong _authMethodsIndex;

    public async ValueTask<RpcResult<ulong>> TokensAsync(ulong since, CancellationToken cancellationToken)
    {
        if (!(await ListTokensAsync(since, cancellationToken)).TryGet(out var list, out var error))
        {
            return error;
        }

        var (view, remote) = (store.View(), list.Tokens ?? []);
        var gone = view.AclTokens()
            .Where(it => !it.Local)
            .Select(it => it.AccessorID)
            .Except(remote.Select(it => it.AccessorID));
        // A token that was recreated with the same accessor ID has the same hash, so compare the secrets. The old token
        // must be deleted, because an update cannot change a secret.
        var replaced = remote
            .Where(it => view.AclTokenByAccessor(it.AccessorID) is { } old && HasOtherSecret(it, old))
            .Select(it => it.AccessorID);
        var changed = remote
            .Where(it => IsNewer(it.ModifyIndex, since) || Differs(it, view.AclTokenByAccessor(it.AccessorID)))
            .Select(it => it.AccessorID);
        return await WriteEachAsync(
                gone.Concat(replaced).Chunk(TokenExpiry.BatchMax),
                ids =>
                    proposals.WriteAsync(
                        MessageType.AclTokenDelete,
                        new AclTokenDeleteEntry { TokenIDs = ids },
                        CommandAuthor.Replication,
                        cancellationToken
                    )
            )
            ?? await CopyTokensAsync(changed, cancellationToken)
            ?? RpcResult.Success(list.Index);
    }

    /// <summary>
    /// Waits until the primary's tokens or the local auth methods change. Deleting a local auth method also deletes the
    /// replicated tokens of the primary's auth method with the same name, so those tokens must be replicated again.
    /// </summary>
    private async ValueTask<RpcResult<AclTokenListReply>> ListTokensAsync(
        ulong since,
        CancellationToken cancellationToken
    )
    {
        var (view, request) = (store.View(), new AclTokenListRequest { IncludeGlobal = true });
        if (view.AclAuthMethodsIndex == _authMethodsIndex)
        {
            using var methods = new WatchSet();
            _ = view.AclAuthMethods(methods);
            using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            var waiting = RequestAsync(AclMethods.TokenList, request with { MinQueryIndex = since }, ended.Token)
                .AsTask();
            var changed = methods.WaitAsync(ended.Token).AsTask();
            await Task.WhenAny(waiting, changed);
            ended.Cancel();
            await changed;
            try
            {
                return await waiting;
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                // The local auth methods changed before the primary responded.
            }
        }

        _authMethodsIndex = store.View().AclAuthMethodsIndex;
        return await RequestAsync(AclMethods.TokenList, request, cancellationToken);
    }

    private async ValueTask<RpcError?> CopyTokensAsync(
        IEnumerable<string> accessors,
        CancellationToken cancellationToken
    )
    {
        RpcError? incomplete = null;

        // Write the anonymous token last. Once it exists, servers stop asking the primary for unknown tokens.
        foreach (var ids in accessors.OrderBy(id => id == AnonymousToken.AccessorId).Chunk(BatchMax))
        {
            var read = await RequestAsync(
                AclMethods.TokenBatchRead,
                new AclTokenBatchRequest { AccessorIDs = ids },
                cancellationToken
            );
            if (!read.TryGet(out var batch, out var error) || batch.Redacted || batch.Removed)
            {
                return error ?? Redacted;
            }

            // Skip local tokens. A local token may have reused an accessor ID since the list was read.
            List<AclToken> copies = [.. (batch.Tokens ?? []).Where(it => !it.Local)];
            if (ValidateFeatures(copies) is { } unsupported)
            {
                incomplete = unsupported;
                copies = [.. copies.Select(RemoveNewerFeatures).OfType<AclToken>()];
            }

            if (copies.Count == 0)
            {
                continue;
            }

            var entry = new AclTokenSetEntry
            {
                Tokens = copies,
                AllowMissingLinks = true,
                FromReplication = true,
            };
            if (
                await proposals.WriteAsync(
                    MessageType.AclTokenSet,
                    entry,
                    CommandAuthor.Replication,
                    cancellationToken
                ) is
                { } rejection
            )
            {
                return rejection;
            }
        }

        return incomplete;
    }

    /// <summary>Returns null if an earlier round has stored the result.</summary>
    private AclToken? RemoveNewerFeatures(AclToken token)
    {
        if (token.TemplatedPolicies is null or [])
        {
            return token;
        }

        // The new hash differs from the primary's hash, so a later round completes the token.
        token = (token with { TemplatedPolicies = null }).Hashed();
        var isStored =
            store.View().AclTokenByAccessor(token.AccessorID) is { } local
            && !Differ(token.Hash, local.Hash)
            && token.CreateTime == local.CreateTime;
        return isStored ? null : token;
    }

    private static bool Differs(AclTokenStub remote, AclToken? local) =>
        local is null
        || Differ(remote.Hash, local.Hash)
        || remote.CreateTime != local.CreateTime
        || HasOtherSecret(remote, local)
        || Lacks(local.Policies, remote.Policies)
        || Lacks(local.Roles, remote.Roles);

    private static bool HasOtherSecret(AclTokenStub remote, AclToken local) =>
        remote.SecretID != AclToken.HiddenSecret && remote.SecretID != local.SecretID;
}
