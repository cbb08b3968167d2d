namespace Praetor.Client;

/// <summary>Queries with equal keys get the same response.</summary>
/// <param name="Identity">Everything besides the token that can authenticate a client, such as its certificate.</param>
/// <param name="Token">The ACL token, or the path of its file.</param>
/// <param name="Url">The URL with all parameters, and whatever else changes the response.</param>
/// <param name="Timeout">The timeout of the request.</param>
internal sealed record QueryKey(object Identity, string? Token, string Url, TimeSpan Timeout)
{
    // The generated method would print the token.
    public override string ToString() => nameof(QueryKey);
}

/// <summary>
/// One blocking query in progress, which serves all equal queries in this process. A query can join late, because it
/// accepts any state after its index. The request is cancelled when the last waiter has left.
/// </summary>
#pragma warning disable CA1001 // The last waiter disposes of the source.
internal sealed class SharedQuery
#pragma warning restore CA1001
{
    // It is also the lock for _waiters.
    private static readonly Dictionary<QueryKey, SharedQuery> Running = [];

    private readonly CancellationTokenSource _abandoned = new();
    private readonly TaskCompletionSource<Task<QueryResult<byte[]?>>> _sent = new(
        TaskCreationOptions.RunContinuationsAsynchronously
    );
    private int _waiters;

    /// <summary>Waits for the equal query that is in progress. If there is none, it calls <c>send</c>.</summary>
    /// <remarks><c>send</c> must report its failures through its task.</remarks>
    public static async Task<QueryResult<byte[]?>> JoinAsync(
        QueryKey key,
        Func<CancellationToken, Task<QueryResult<byte[]?>>> send,
        CancellationToken cancellationToken
    )
    {
        var (query, isFirst) = Enter(key);
        if (isFirst)
        {
            query._sent.SetResult(send(query._abandoned.Token));
        }

        var response = await query._sent.Task.ConfigureAwait(false);
        try
        {
            return await response.WaitAsync(cancellationToken).ConfigureAwait(false);
        }
        catch (ObjectDisposedException disposed) when (!isFirst)
        {
            throw new PraetorUnreachableException("The client that sent this shared query was disposed.", disposed);
        }
        finally
        {
            if (query.Leave(key, response.IsCompleted))
            {
                query._abandoned.Cancel();
                await ((Task)response).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                query._abandoned.Dispose();
            }
        }
    }

    private static (SharedQuery Query, bool IsFirst) Enter(QueryKey key)
    {
        lock (Running)
        {
            if (!Running.TryGetValue(key, out var query))
            {
                Running[key] = query = new();
            }

            return (query, ++query._waiters == 1);
        }
    }

    /// <summary>Returns true for the last waiter.</summary>
    private bool Leave(QueryKey key, bool isCompleted)
    {
        lock (Running)
        {
            _waiters--;
            if ((isCompleted || _waiters == 0) && Running.GetValueOrDefault(key) == this)
            {
                Running.Remove(key);
            }

            return _waiters == 0;
        }
    }
}
