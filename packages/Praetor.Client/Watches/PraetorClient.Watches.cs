using System.Runtime.CompilerServices;

namespace Praetor.Client;

public partial class PraetorClient
{
    // Bounds the load of data that changes all the time, and of a read that does not block.
    private static readonly TimeSpan IntervalMin = TimeSpan.FromMilliseconds(100);

    /// <summary>Follows <see cref="KeyValueClient.GetAsync"/>.</summary>
    public virtual IAsyncEnumerable<QueryResult<KeyValueEntry?>> WatchKeyAsync(
        string key,
        WatchOptions? options = null,
        CancellationToken cancellationToken = default
    ) => WatchAsync((it, query, token) => it.KeyValue.GetAsync(key, query, token), options, cancellationToken);

    /// <summary>Follows <see cref="KeyValueClient.ListAsync"/>.</summary>
    public virtual IAsyncEnumerable<QueryResult<IReadOnlyList<KeyValueEntry>>> WatchPrefixAsync(
        string prefix,
        WatchOptions? options = null,
        CancellationToken cancellationToken = default
    ) => WatchAsync((it, query, token) => it.KeyValue.ListAsync(prefix, query, token), options, cancellationToken);

    /// <summary>Follows <see cref="HealthClient.ListInstancesAsync"/>.</summary>
    public virtual IAsyncEnumerable<QueryResult<IReadOnlyList<ServiceEntry>>> WatchServiceAsync(
        string service,
        WatchOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        WatchAsync(
            (it, query, token) => it.Health.ListInstancesAsync(service, new(query), token),
            options,
            cancellationToken
        );

    /// <summary>
    /// Follows a read whose endpoint supports blocking queries. The read must pass on the options and the token that it
    /// is given. It is called at most ten times a second.
    /// </summary>
    /// <remarks>
    /// A watch yields the current result, and then a result after each change and after each outage. It may skip a
    /// state or repeat one. Equal watches share one connection. A change of ACL permissions wakes no query, so a watch
    /// notices it after at most <see cref="QueryOptions.WaitTime"/>.
    /// </remarks>
    /// <exception cref="PraetorException">The watch does not retry the failure, or no connection is left.</exception>
    public virtual async IAsyncEnumerable<QueryResult<T>> WatchAsync<T>(
        Func<PraetorClient, QueryOptions, CancellationToken, Task<QueryResult<T>>> read,
        WatchOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        options ??= new();
        ArgumentNullException.ThrowIfNull(read);
        var time = _transport?.Time ?? TimeProvider.System; // A mock can watch the reads that it overrides.
        using var connection = new ConnectionReservation();
        var (index, failures) = (options.Query.WaitIndex, 0);
        int? fingerprint = null;
        while (true)
        {
            var interval = Task.Delay(IntervalMin, time, cancellationToken);
            QueryResult<T> result;
            try
            {
                result = await read(this, options.Query.After(index, connection), cancellationToken)
                    .ConfigureAwait(false);
            }
            catch (PraetorException failure)
            {
                if (
                    !(
                        options.ShouldRetry?.Invoke(failure)
                        ?? Backoff.ShouldRetry(failure, failures, hasSucceeded: fingerprint is not null)
                    )
                )
                {
                    throw;
                }

                // The agent may return with other data and a lower index.
                index = 0;
                await Backoff.WaitAsync(++failures, time, cancellationToken).ConfigureAwait(false);
                continue;
            }

            // A lower index, as after a restore, replaces ours. With 0 the next call would not block.
            var previous = (index, fingerprint ?? result.Fingerprint);
            index = Math.Max(result.Index, 1);
            fingerprint = result.Fingerprint;
            failures = 0;
            if ((index, result.Fingerprint) != previous)
            {
                yield return result;
            }

            await interval.ConfigureAwait(false);
        }
    }
}
