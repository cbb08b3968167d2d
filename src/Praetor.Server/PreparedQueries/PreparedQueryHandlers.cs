using Praetor.Acl.Authorizer;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Operations;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.PreparedQueries;

namespace Praetor.Server.PreparedQueries;

/// <summary>The definitions of prepared queries: <c>PreparedQuery.Apply</c>, <c>Get</c> and <c>List</c>.</summary>
internal sealed class PreparedQueryHandlers(Proposals proposals, BlockingQuery queries, StateStore store, IIdSource ids)
{
    // Limits a session's queries for callers without query:write. It is enough for hundreds of typical queries. A
    // session ID is not secret, because every reader of a lock sees it.
    private const int UnprivilegedBytesMax = 256 * 1024;

    // Serializes writes without query:write, so that each size check sees the previous write.
    private readonly WriteLock _unprivilegedWrites = new();

    public void AddTo(MethodTable table)
    {
        table.Add(PreparedQueryMethods.Apply, ServedBy.Leader, ApplyAsync);
        table.Add(PreparedQueryMethods.Get, ServedBy.UpToDateServer, GetAsync);
        table.Add(PreparedQueryMethods.List, ServedBy.UpToDateServer, ListAsync);
    }

    private async ValueTask<RpcResult<string>> ApplyAsync(
        PreparedQueryRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.Permissions.AllowsAny(AclResource.Query, AclAccess.Write))
        {
            return await ProposeAsync(request, caller, cancellationToken);
        }

        return await _unprivilegedWrites.RunAsync(
            () => ProposeAsync(request, caller, CancellationToken.None),
            cancellationToken
        );
    }

    private async ValueTask<RpcResult<string>> ProposeAsync(
        PreparedQueryRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (!Decide(request, caller.Permissions).TryGet(out var decided, out var rejection))
        {
            return rejection;
        }

        var result = await proposals.ProposeAsync(MessageType.PreparedQuery, decided, caller.Author, cancellationToken);
        return result.Error switch
        {
            null => decided.Query.ID,
            { Kind: RpcErrorKind.Other } error => error with { Text = WellKnownErrors.ApplyPrefix + error.Text },
            var error => error,
        };
    }

    /// <summary>Validates the request, and completes it for the Raft log.</summary>
    private RpcResult<PreparedQueryRequest> Decide(PreparedQueryRequest request, Authorizer permissions)
    {
        var query = request.Query;
        if (request.Op == PreparedQueryOp.Create)
        {
            if (query.ID.Length > 0)
            {
                return RpcError.Invalid("ID must be empty when creating a new prepared query");
            }

            query = query with { ID = ids.NewUuid() };
        }
        else if (ValidateChange(query.ID, permissions) is { } rejection)
        {
            return rejection;
        }

        if (request.Op == PreparedQueryOp.Delete)
        {
            return request with { Query = new PreparedQuery { ID = query.ID } };
        }

        if (request.Op is not (PreparedQueryOp.Create or PreparedQueryOp.Update))
        {
            return RpcError.Invalid($"Unknown prepared query operation: {request.Op}");
        }

        return ValidateDefinition(query, permissions) ?? RpcResult.Success(request with { Query = query });
    }

    private RpcError? ValidateDefinition(PreparedQuery query, Authorizer permissions)
    {
        if (permissions.RequireWrite(query) is { } denial)
        {
            return denial;
        }

        if (QueryRules.Validate(query) is { } fault)
        {
            return RpcError.Invalid($"Invalid prepared query: {fault}");
        }

        if (AuthorizeQuery(query, permissions) is { } excess)
        {
            return excess;
        }

        if (GoPattern.IsTooLarge(query.Template.Regexp))
        {
            return RpcError.Invalid("Invalid prepared query: the regular expression of the template is too large");
        }

        if (
            !QueryTemplate.TryRead(query, out _, out var unread)
            && unread is QueryTemplate.TooLarge or QueryTemplate.UsesFraction
        )
        {
            return RpcError.Invalid($"Invalid prepared query: {unread}");
        }

        return null;
    }

    /// <summary>
    /// Checks the session and the size limit for callers without <c>query:write</c>. An unnamed query needs only a
    /// session, so it could otherwise fill the log or the state store.
    /// </summary>
    private RpcError? AuthorizeQuery(PreparedQuery query, Authorizer permissions)
    {
        if (permissions.AllowsAny(AclResource.Query, AclAccess.Write))
        {
            return null;
        }

        var view = store.View();
        if (view.SessionGet(null, query.Session).Value is not { } session)
        {
            return RpcError.Invalid($"{WellKnownErrors.ApplyPrefix}invalid session \"{query.Session}\"");
        }

        var sizes = view.PreparedQueries(null)
            .Value.Where(it => NameCase.Same(it.Session, session.ID) && !NameCase.Same(it.ID, query.ID))
            .Where(it => permissions.CanRead(it))
            .Append(query)
            .Select(static it => (long)WireRecords.Encode(it).Length);
        return sizes.Sum() > UnprivilegedBytesMax ? permissions.Denial(AclResource.Query, AclAccess.Write) : null;
    }

    /// <summary>Why the query with the ID cannot be changed or deleted; null if it can.</summary>
    private RpcError? ValidateChange(string id, Authorizer permissions)
    {
        if (QueryRules.ValidateId(id) is { } fault)
        {
            return RpcError.Invalid($"Prepared Query lookup failed: {fault}");
        }

        if (store.View().PreparedQuery(null, id).Value is not { } present)
        {
            return RpcError.Invalid($"Cannot modify non-existent prepared query: '{id}'");
        }

        return permissions.RequireWrite(present);
    }

    private async ValueTask<RpcResult<IndexedPreparedQueries>> GetAsync(
        PreparedQuerySpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (QueryRules.ValidateId(request.QueryID) is { } fault)
        {
            return RpcError.Invalid(fault);
        }

        return await queries.RunAsync<IndexedPreparedQueries>(
            request,
            caller,
            (view, watch, permissions) =>
            {
                var (index, query) = view.PreparedQuery(watch, request.QueryID);
                if (query is null)
                {
                    return RpcError.QueryNotFound;
                }

                return permissions.CanRead(query)
                    ? new IndexedPreparedQueries { Index = index, Queries = [query.For(permissions)] }
                    : RpcError.PermissionDenied;
            },
            cancellationToken
        );
    }

    private ValueTask<RpcResult<IndexedPreparedQueries>> ListAsync(
        DCSpecificRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunAsync<IndexedPreparedQueries>(
            request,
            caller,
            static (view, watch, permissions) =>
            {
                var (index, all) = view.PreparedQueries(watch);
                var readable = permissions.Readable(all, CatalogPermissions.CanList);
                return new IndexedPreparedQueries
                {
                    Index = index,
                    Queries = [.. readable.Select(query => query.For(permissions))],
                    // Omitting an unnamed query does not count as filtering, because no ACL rule could reveal it.
                    ResultsFilteredByAcls = all.Any(query => !permissions.CanRead(query)),
                };
            },
            cancellationToken
        );
}
