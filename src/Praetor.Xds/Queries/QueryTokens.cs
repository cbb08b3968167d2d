using Praetor.Model.Rpc;
using Praetor.Xds.Graph;

namespace Praetor.Xds.Queries;

/// <summary>
/// Chooses the ACL token for each execution of one query. If several tokens share the query, it tries them until one
/// may read the whole result. A token that has lost permissions thus hides nothing from the other tokens.
/// </summary>
internal sealed class QueryTokens(RenderGraph graph, GraphNode query, FetchQuery fetch)
{
    // If all available tokens have been denied, this many of them are tried again before a pause.
    private const int TokensRetriedMax = 3;

    private static readonly RpcError NoToken = new(RpcErrorCode.Unavailable, "no proxy's token may read it");

    private int _attempt;
    private Scope? _lastScope;
    private long _confirmedSnapshotAt;

    /// <summary>
    /// If no token could read the last result, this task completes when another token becomes available. Otherwise it
    /// is null.
    /// </summary>
    public Task? NextQueryScope { get; private set; }

    public async ValueTask<RpcResult<QueryResult>> FetchAsync(ulong index, CancellationToken cancellationToken)
    {
        // Read this first, because a token may be added while the others are tried.
        var nextScope = graph.NextQueryScope;
        NextQueryScope = null;
        for (
            var retried = 0;
            retried < TokensRetriedMax && graph.ChooseQueryScope(query, _attempt) is { } queryScope;
            _attempt++
        )
        {
            retried += queryScope.IsDenied ? 1 : 0;

            // The last result may lack data that its token could no longer read, so a query with another token must not
            // wait for a change.
            index = queryScope == (_lastScope ?? queryScope) ? index : 0;
            _lastScope = queryScope;
            var result = await fetch(query, queryScope, index, cancellationToken);
            if (queryScope == query.Scope)
            {
                return result;
            }

            // Confirm a subscription's new snapshot with a non-blocking read, because only that read reports whether
            // ACLs have filtered the result.
            var snapshotAt =
                result.TryGet(out var queryResult, out _) && queryScope.Token.Length > 0 ? queryResult.SnapshotAt : 0;
            if (snapshotAt != 0 && snapshotAt != _confirmedSnapshotAt)
            {
                result = await fetch(query, queryScope, index: 0, cancellationToken);
            }

            if (!(queryScope.IsDenied = LacksPermissions(result)))
            {
                _confirmedSnapshotAt = result.Error is null ? snapshotAt : 0;
                return result;
            }

            // Reset the index, so that a retry with the same token does not block.
            index = 0;
        }

        NextQueryScope = nextScope;
        return NoToken;
    }

    private static bool LacksPermissions(RpcResult<QueryResult> result) =>
        result.TryGet(out var queryResult, out var error)
            ? queryResult.IsFiltered
            : error.Kind == RpcErrorKind.PermissionDenied;
}
