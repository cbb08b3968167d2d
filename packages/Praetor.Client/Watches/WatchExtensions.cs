using System.Runtime.CompilerServices;

namespace Praetor.Client;

/// <summary>
/// Follows a read with blocking queries. A watch yields the current result, and then a result after each change and
/// after each outage. It may skip a state or repeat one. It ends only by cancellation, or with a
/// <see cref="PraetorException"/> that it does not retry.
/// </summary>
/// <remarks>
/// Equal watches share one connection. If there is no connection left for a new watch, the watch throws
/// <see cref="PraetorConnectionLimitException"/>. A change of ACL permissions wakes no query, so a watch notices it
/// after at most <see cref="QueryOptions.WaitTime"/>.
/// </remarks>
public static class WatchExtensions
{
    // Bounds the load of data that changes all the time, and of an endpoint that does not block.
    private static readonly TimeSpan IntervalMin = TimeSpan.FromMilliseconds(100);

    /// <summary>Follows <see cref="IKeyValueClient.GetAsync"/>.</summary>
    public static IAsyncEnumerable<QueryResult<KeyValueEntry?>> WatchKeyAsync(
        this IPraetorClient client,
        string key,
        WatchOptions? options = null,
        CancellationToken cancellationToken = default
    ) => client.WatchAsync((it, query, token) => it.KeyValue.GetAsync(key, query, token), options, cancellationToken);

    /// <summary>Follows <see cref="IKeyValueClient.ListAsync"/>.</summary>
    public static IAsyncEnumerable<QueryResult<IReadOnlyList<KeyValueEntry>>> WatchPrefixAsync(
        this IPraetorClient client,
        string prefix,
        WatchOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        client.WatchAsync(
            (it, query, token) => it.KeyValue.ListAsync(prefix, query, token),
            options,
            cancellationToken
        );

    /// <summary>Follows <see cref="IHealthClient.ListInstancesAsync"/>.</summary>
    public static IAsyncEnumerable<QueryResult<IReadOnlyList<ServiceEntry>>> WatchServiceAsync(
        this IPraetorClient client,
        string service,
        WatchOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        client.WatchAsync(
            (it, query, token) => it.Health.ListInstancesAsync(service, null, query, token),
            options,
            cancellationToken
        );

    /// <summary>
    /// Follows any read, which must pass on the options and the token that it is given. At most ten calls a second.
    /// </summary>
    public static async IAsyncEnumerable<QueryResult<T>> WatchAsync<T>(
        this IPraetorClient client,
        Func<IPraetorClient, QueryOptions, CancellationToken, Task<QueryResult<T>>> read,
        WatchOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        options ??= new();
        var time = (client as PraetorClient)?.Time ?? TimeProvider.System;
        using var connection = new ConnectionReservation();
        var (index, failures) = (options.Query.WaitIndex, 0);
        int? fingerprint = null;
        while (true)
        {
            var interval = Task.Delay(IntervalMin, time, cancellationToken);
            QueryResult<T> result;
            try
            {
                result = await read(client, options.Query.After(index, connection), cancellationToken)
                    .ConfigureAwait(false);
            }
            catch (PraetorException failure)
            {
                if (!options.ShouldRetry(failure))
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
