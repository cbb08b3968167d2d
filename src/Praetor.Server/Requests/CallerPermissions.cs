using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Model.Journal;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;

namespace Praetor.Server.Requests;

/// <summary>
/// Resolves the ACL token of a request, and runs the RPC method with the token's permissions. This is step 3 of
/// <see cref="RequestPath"/>.
/// </summary>
/// <remarks>
/// A blocking query is cancelled when its token gets other rules, expires or is deleted. Its response is dropped if the
/// token changed just before the query returned. The whole method then runs again without blocking, so no method has to
/// repeat its own checks.
/// </remarks>
internal sealed class CallerPermissions(TokenResolver tokens, bool namesAuthors)
{
    public ValueTask<RpcResult<TReply>> RunAsync<TRequest, TReply>(
        MethodEntry<TRequest, TReply> method,
        TRequest request,
        bool isStateConfirmed,
        CancellationToken cancellationToken
    )
    {
        var token = (request as IServerRequest)?.Token ?? "";
        var unresolved = tokens.IsEnabled ? Authorizer.DenyAll : Authorizer.ManageAll;
        var caller = new Caller(method.Method.Name, token, unresolved, isStateConfirmed);
        if (IsCalledByServers(method.Method) && tokens.ResolveServerSecret(token) is { } ofServers)
        {
            return method.Run(request, caller with { Permissions = ofServers }, cancellationToken);
        }

        return tokens.IsEnabled && method.ResolvesToken
            ? ResolveAndRunAsync(method, request, caller, cancellationToken)
            : method.Run(request, caller, cancellationToken);
    }

    /// <summary>
    /// Whether servers send their own secret with a method. Consul does that only to get its leaf certificate. The method
    /// must decide, because a request that an agent forwards from its HTTP API looks like a call of a server. No HTTP
    /// endpoint forwards these methods without resolving the token first.
    /// </summary>
    private static bool IsCalledByServers(RpcMethod method) =>
        method == CAMethods.Sign || method == VerificationMethods.LogChecksum || method == JournalMethods.Copy;

    private async ValueTask<RpcResult<TReply>> ResolveAndRunAsync<TRequest, TReply>(
        MethodEntry<TRequest, TReply> method,
        TRequest request,
        Caller unresolved,
        CancellationToken cancellationToken
    )
    {
        if (
            !(await tokens.ResolveAsync(unresolved.Token, cancellationToken)).TryGet(
                out var permissions,
                out var rejection
            )
        )
        {
            return rejection;
        }

        var caller = unresolved with { Permissions = permissions, IsAuthor = namesAuthors && !method.Method.IsRead };
        if (request is not QueryOptions { MinQueryIndex: > 0 } query)
        {
            return await method.Run(request, caller, cancellationToken);
        }

        return await WaitAsync(method, request, caller, cancellationToken)
            ?? await ResolveAndRunAsync(
                method,
                (TRequest)(object)(query with { MinQueryIndex = 0 }),
                unresolved,
                cancellationToken
            );
    }

    /// <summary>Null if the token has changed meanwhile.</summary>
    private async ValueTask<RpcResult<TReply>?> WaitAsync<TRequest, TReply>(
        MethodEntry<TRequest, TReply> method,
        TRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        using var watch = tokens.Watch(caller.Token, caller.Permissions);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(watch.Changed, cancellationToken);
        try
        {
            var result = await method.Run(request, caller, ended.Token);
            return await tokens.StillHasAsync(caller.Token, caller.Permissions, cancellationToken)
                ? result
                : default(RpcResult<TReply>?);
        }
        catch (OperationCanceledException)
            when (watch.Changed.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            return null;
        }
    }
}
