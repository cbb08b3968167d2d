using Praetor.Acl.Authorizer;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Queries;
using Praetor.Server.Requests;

namespace Praetor.Server.Acl.Objects;

/// <summary>The steps that the methods for tokens, policies and roles share.</summary>
internal static class AclSteps
{
    /// <summary>Runs a query for a caller with <c>acl:read</c>.</summary>
    /// <param name="queries">Runs the blocking query.</param>
    /// <param name="request">The query options.</param>
    /// <param name="caller">The caller to authorize.</param>
    /// <param name="fault">The request's validation error, or null. Only an authorized caller sees it.</param>
    /// <param name="query">Reads the state.</param>
    /// <param name="cancellationToken">Cancelled when the client disconnects.</param>
    public static async ValueTask<RpcResult<TReply>> ReadAclAsync<TReply>(
        this BlockingQuery queries,
        QueryOptions request,
        Caller caller,
        string? fault,
        StateQuery<TReply> query,
        CancellationToken cancellationToken
    )
        where TReply : QueryMeta =>
        Authorize(caller, AclAccess.Read, fault) ?? await queries.RunAsync(request, caller, query, cancellationToken);

    /// <summary>
    /// Returns a denial if the caller lacks <c>acl:write</c>. Otherwise returns the validation error, if any.
    /// </summary>
    public static RpcError? AuthorizeAclWrite(this Caller caller, string? fault = null) =>
        Authorize(caller, AclAccess.Write, fault);

    /// <summary>Proposes a log entry. Returns the error, or null once the entry is applied.</summary>
    public static async ValueTask<RpcError?> WriteAsync<TEntry>(
        this Proposals proposals,
        MessageType type,
        TEntry entry,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
        where TEntry : IWireRecord<TEntry> =>
        (await proposals.ProposeAsync(type, entry, author, cancellationToken)).Error;

    /// <summary>Checks and completes a policy or role for a caller with <c>acl:write</c>, and writes it.</summary>
    public static async ValueTask<RpcResult<T>> SetAsync<T>(
        Caller caller,
        Func<RpcResult<T>> decide,
        Func<T, ValueTask<RpcError?>> write,
        Func<T, T?> findStored
    )
        where T : class
    {
        if (!(caller.AuthorizeAclWrite() ?? decide()).TryGet(out var decided, out var rejection))
        {
            return rejection;
        }

        if (await write(decided) is { } error)
        {
            // A concurrent request took the name or deleted a linked object. Validate again, so that the error text
            // does not depend on the timing.
            return error.Kind == RpcErrorKind.Other ? decide().Error ?? error : error;
        }

        return findStored(decided) ?? decided;
    }

    /// <summary>Checks that the ID of a policy or role is valid and that its name is unique.</summary>
    /// <param name="kind">"Policy" or "Role".</param>
    /// <param name="requested">The ID and the name in the request. The ID is empty for a new object.</param>
    /// <param name="foundById">The ID of the stored object with the requested ID; null if there is none.</param>
    /// <param name="foundByName">The ID of the stored object with the requested name; null if there is none.</param>
    public static string? ValidateIdOrName(
        string kind,
        (string Id, string Name) requested,
        string? foundById,
        string? foundByName
    )
    {
        if (requested.Id.Length > 0 && !UuidText.IsValid(requested.Id))
        {
            return $"{kind} ID invalid UUID";
        }

        if (requested.Id.Length > 0 && foundById is null)
        {
            return $"cannot find {NameCase.Lower(kind)} {requested.Id}";
        }

        if (foundByName is null || foundByName == foundById)
        {
            return null;
        }

        // Consul's texts for a creation and for an update differ in case.
        return foundById is null
            ? $"Invalid {kind}: A {kind} with Name \"{requested.Name}\" already exists"
            : $"Invalid {kind}: A {NameCase.Lower(kind)} with name \"{requested.Name}\" already exists";
    }

    /// <summary>
    /// Returns the existing objects with these IDs. Removes duplicates, so that a reply is no larger than its table.
    /// </summary>
    public static T[] Existing<T>(IEnumerable<string>? ids, Func<string, T?> find)
        where T : class => [.. (ids ?? []).Distinct(NameCase.Comparer).Select(find).OfType<T>()];

    private static RpcError? Authorize(Caller caller, AclAccess access, string? fault)
    {
        if (caller.Permissions.Require(AclResource.Acl, access) is { } denial)
        {
            return denial;
        }

        return fault is null ? null : RpcError.Invalid(fault);
    }
}
