using Praetor.Model.Rpc;

namespace Praetor.Xds.Snapshots;

/// <summary>
/// Asks one query, for the loop that follows it. If tokens share the query, it tries them until one may read the whole answer: a token that has
/// lost rights must not take anything from the others.
/// </summary>
internal sealed class QueryAskers(FactGraph graph, FactNode query, AskQuery ask)
{
    // When all tokens that may ask for others were refused, so many of them are tried again before a pause.
    private const int TokensRetriedMax = 3;

    private static readonly RpcError NoToken = new(RpcErrorKind.Unavailable, "no proxy's token may read it");

    private int _attempt;
    private Scope? _lastAsker;
    private long _confirmedSnapshotAt;

    /// <summary>If no token could read the last answer, completes when a further token may ask; otherwise null.</summary>
    public Task? NextAsker { get; private set; }

    public async ValueTask<RpcResult<Answer>> AskAsync(ulong index, CancellationToken cancellationToken)
    {
        // Taken first: a token may come while the others are tried.
        var nextAsker = graph.NextAsker;
        NextAsker = null;
        for (var retried = 0; retried < TokensRetriedMax && graph.AskerOf(query, _attempt) is { } asker; _attempt++)
        {
            retried += asker.IsRefused ? 1 : 0;

            // The last answer may lack what its token could no longer read, so the next one must not wait for a change.
            index = asker == (_lastAsker ?? asker) ? index : 0;
            _lastAsker = asker;
            var result = await ask(query, asker, index, cancellationToken);
            if (asker == query.Scope)
            {
                return result;
            }

            // Only a plain read tells whether the token may read all of a subscription's new snapshot.
            var snapshotAt = result.TryGet(out var answer, out _) && asker.Token.Length > 0 ? answer.SnapshotAt : 0;
            if (snapshotAt != 0 && snapshotAt != _confirmedSnapshotAt)
            {
                result = await ask(query, asker, index: 0, cancellationToken);
            }

            if (!(asker.IsRefused = LacksRights(result)))
            {
                _confirmedSnapshotAt = result.Error is null ? snapshotAt : 0;
                return result;
            }

            // A refused token may be tried again at once.
            index = 0;
        }

        NextAsker = nextAsker;
        return NoToken;
    }

    private static bool LacksRights(RpcResult<Answer> result) =>
        result.TryGet(out var answer, out var error) ? answer.IsFiltered : error.Kind == RpcErrorKind.PermissionDenied;
}
