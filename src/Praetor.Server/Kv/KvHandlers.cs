using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Limits;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.Server.Sessions;

namespace Praetor.Server.Kv;

/// <summary>Handles the <c>KVS.*</c> methods of the KV store.</summary>
internal sealed class KvHandlers(
    Proposals proposals,
    BlockingQuery queries,
    LockDelays lockDelays,
    AclSettings acl,
    TimeProvider time
)
{
    public void AddTo(MethodTable table)
    {
        table.Add(KvMethods.Apply, ServedBy.Leader, ApplyAsync);
        table.Add(KvMethods.Get, ServedBy.UpToDateServer, GetAsync);
        table.Add(KvMethods.List, ServedBy.UpToDateServer, ListAsync);
        table.Add(KvMethods.ListKeys, ServedBy.UpToDateServer, ListKeysAsync);
    }

    private async ValueTask<RpcResult<bool>> ApplyAsync(
        KvsRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var key = request.Entry.Key;
        if (key.IsEmpty && request.Op != KvOp.DeleteTree)
        {
            return RpcError.Invalid("Must provide key");
        }

        if (AuthorizeWrite(caller.Permissions, request.Op, key) is { } denial)
        {
            return denial;
        }

        if (KvTtl.Validate(request.Op, request.Entry, request.Ttl) is { } fault)
        {
            return RpcError.Invalid(fault);
        }

        if (request.Op == KvOp.Lock && !proposals.KnowsLockDelays)
        {
            return RpcError.NoLeader;
        }

        if (request.Op == KvOp.Lock && lockDelays.IsDelayed(key))
        {
            return false;
        }

        var result = await proposals.ProposeConditionalAsync(
            MessageType.Kvs,
            SetDeadline(request),
            caller.Author,
            cancellationToken
        );
        return result.TryGet(out var held, out var error) ? held
            : error.Kind == RpcErrorKind.Other ? error with { Text = WellKnownErrors.ApplyPrefix + error.Text }
            : error;
    }

    private KvsRequest SetDeadline(KvsRequest request) =>
        KvTtl.IsUsed(request.Entry, request.Ttl)
            ? request with
            {
                Entry = KvTtl.SetDeadline(request.Entry, request.Ttl, time.GetUtcNow()),
                Ttl = "",
            }
            : request;

    private ValueTask<RpcResult<IndexedDirEntries>> GetAsync(
        KeyRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        caller.Permissions.Require(AclResource.Key, AclAccess.Read, request.Key.Span) is { } denial
            ? ValueTask.FromResult<RpcResult<IndexedDirEntries>>(denial)
            : queries.RunAsync<IndexedDirEntries>(
                request,
                caller,
                (view, watch, _) =>
                {
                    var (index, entry) = view.KvGet(watch, request.Key);
                    return new IndexedDirEntries { Index = index, Entries = entry is null ? null : [entry] };
                },
                cancellationToken
            );

    private ValueTask<RpcResult<IndexedDirEntries>> ListAsync(
        KeyRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        caller.Permissions.RequireKeyList(request.Key.Span, acl) is { } denial
            ? ValueTask.FromResult<RpcResult<IndexedDirEntries>>(denial)
            : queries.RunAsync<IndexedDirEntries>(
                request,
                caller,
                (view, watch, permissions) =>
                {
                    var (index, entries) = view.KvList(watch, request.Key);
                    var readable = CanReadAll(permissions, request.Key)
                        ? entries
                        : permissions.Readable(entries, static (permissions, entry) => CanRead(permissions, entry.Key));
                    return new IndexedDirEntries
                    {
                        Index = index,
                        // A Go client that reuses its reply keeps its old entries unless it receives nil.
                        Entries = readable.Count > 0 ? readable : null,
                        ResultsFilteredByAcls = readable.Count < entries.Count,
                    };
                },
                cancellationToken
            );

    private ValueTask<RpcResult<IndexedKeyList>> ListKeysAsync(
        KeyListRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.Permissions.RequireKeyList(request.Prefix.Span, acl) is { } denial)
        {
            return ValueTask.FromResult<RpcResult<IndexedKeyList>>(denial);
        }

        if (request.Separator.Length > SizeLimits.Requests.KvSeparatorBytes)
        {
            return ValueTask.FromResult<RpcResult<IndexedKeyList>>(
                RpcError.Invalid(
                    SizeLimits.Reject($"The separator is longer than {SizeLimits.Requests.KvSeparatorBytes} bytes")
                )
            );
        }

        return queries.RunAsync<IndexedKeyList>(
            request,
            caller,
            (view, watch, permissions) =>
            {
                var isFiltered = false;
                var (index, keys) = view.KvListKeys(
                    watch,
                    request.Prefix,
                    request.Separator,
                    CanReadAll(permissions, request.Prefix) ? null : IsVisible,
                    directory => CanReadAll(permissions, directory)
                );
                return new IndexedKeyList
                {
                    Index = index,
                    Keys = keys.Count > 0 ? keys : null,
                    ResultsFilteredByAcls = isFiltered,
                };

                bool IsVisible(ByteString key)
                {
                    var isVisible = CanRead(permissions, key);
                    isFiltered |= !isVisible;
                    return isVisible;
                }
            },
            cancellationToken
        );
    }

    private static RpcError? AuthorizeWrite(Authorizer permissions, string op, ByteString key) =>
        op == KvOp.DeleteTree
            ? permissions.RequireTreeWrite(key.Span)
            : permissions.Require(AclResource.Key, AclAccess.Write, key.Span);

    private static bool CanReadAll(Authorizer permissions, ByteString prefix) =>
        permissions.AllowsPrefix(AclResource.Key, AclAccess.Read, prefix.Span);

    internal static bool CanRead(Authorizer permissions, ByteString key) =>
        permissions.Allows(AclResource.Key, AclAccess.Read, key.Span);
}
