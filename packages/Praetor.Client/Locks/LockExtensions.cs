namespace Praetor.Client;

/// <summary>
/// Locks, semaphores and leader election, on <c>/v1/session</c> and <c>/v1/txn</c>. The token needs
/// <c>session:write</c> and <c>key:write</c>.
/// </summary>
public static class LockExtensions
{
    /// <summary>Waits for the lock, also while there is no agent or no leader.</summary>
    /// <exception cref="PraetorConflictException">The key exists, and is not a lock.</exception>
    /// <exception cref="PraetorException">The agent refuses the token or the options.</exception>
    public static Task<ILease> AcquireLockAsync(
        this IPraetorClient client,
        string key,
        LockOptions? options = null,
        CancellationToken cancellationToken = default
    ) => AcquireAsync(client, new LockClaim(key, options?.Value ?? default), options, IsOutage, cancellationToken);

    /// <summary>Takes the lock if it is free now, and otherwise returns null.</summary>
    /// <exception cref="PraetorException">A call failed, or the key is not a lock.</exception>
    public static Task<ILease?> TryAcquireLockAsync(
        this IPraetorClient client,
        string key,
        LockOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        Lease.TryAcquireAsync(
            client,
            new LockClaim(key, options?.Value ?? default),
            options,
            waits: false,
            cancellationToken
        );

    /// <summary>Waits for one of <paramref name="limit"/> slots, also while there is no agent or no leader.</summary>
    /// <exception cref="PraetorConflictException">
    /// The prefix has a lock, or a semaphore that is held with another limit.
    /// </exception>
    /// <exception cref="PraetorException">The agent refuses the token or the options.</exception>
    public static Task<ILease> AcquireSemaphoreAsync(
        this IPraetorClient client,
        string prefix,
        int limit,
        LockOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(prefix);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(limit);
        return AcquireAsync(
            client,
            new SemaphoreClaim(prefix.TrimEnd('/') + "/", limit, options?.Value ?? default),
            options,
            IsOutage,
            cancellationToken
        );
    }

    /// <summary>
    /// Runs the work whenever this process holds the lock. The work gets the fencing index, and a token that is
    /// cancelled at a loss; the process is then a candidate again. Ends when the work throws or returns while it still
    /// leads. It also outlasts a token that the servers do not know, as before a restore; the client logs a warning.
    /// </summary>
    /// <inheritdoc cref="AcquireLockAsync" path="/exception"/>
    public static async Task RunAsLeaderAsync(
        this IPraetorClient client,
        string key,
        Func<ulong, CancellationToken, Task> work,
        LockOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(work);
        var claim = new LockClaim(key, options?.Value ?? default);
        while (true)
        {
            var lease = await AcquireAsync(client, claim, options, IsOutageOrUnknownToken, cancellationToken)
                .ConfigureAwait(false);
            await using var release = lease.ConfigureAwait(false);
            using var term = CancellationTokenSource.CreateLinkedTokenSource(lease.Lost, cancellationToken);
            try
            {
                await work(lease.FencingIndex, term.Token).ConfigureAwait(false);
                if (!lease.Lost.IsCancellationRequested)
                {
                    return;
                }
            }
            catch (Exception) when (term.IsCancellationRequested)
            {
                // gRPC and SqlClient report a cancellation with exceptions of their own.
                cancellationToken.ThrowIfCancellationRequested();
            }
        }
    }

    private static async Task<ILease> AcquireAsync(
        IPraetorClient client,
        IClaim claim,
        LockOptions? options,
        Func<PraetorException, bool> shouldRetry,
        CancellationToken cancellationToken
    )
    {
        for (var failures = 1; ; failures++)
        {
            try
            {
                if (
                    await Lease
                        .TryAcquireAsync(client, claim, options, waits: true, cancellationToken)
                        .ConfigureAwait(false) is
                    { } lease
                )
                {
                    return lease;
                }
            }
            catch (PraetorException failure) when (shouldRetry(failure))
            {
                // The next attempt has a new session, so it does not matter what this one has written.
            }

            await Backoff.WaitAsync(failures, cancellationToken).ConfigureAwait(false);
        }
    }

    // The servers refuse a TTL with status 500.
    private static bool IsOutage(PraetorException failure) =>
        failure.IsTransient && !failure.Message.Contains("Invalid Session TTL", StringComparison.Ordinal);

    private static bool IsOutageOrUnknownToken(PraetorException failure) =>
        IsOutage(failure) || failure.Message.Contains("ACL not found", StringComparison.Ordinal);
}
