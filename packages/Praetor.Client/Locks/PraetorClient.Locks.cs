namespace Praetor.Client;

// Repeats attempts to hold a claim. Lease makes a single attempt.
public sealed partial class PraetorClient
{
    private readonly ContenderQueues _contenders = new();

    /// <inheritdoc/>
    public Task<ILease> AcquireLockAsync(
        string key,
        LockOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        options ??= new();
        return AcquireAsync(new LockClaim(key, options, _transport.Time), options, IsOutage, cancellationToken);
    }

    /// <inheritdoc/>
    public Task<ILease?> TryAcquireLockAsync(
        string key,
        LockOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        options ??= new();
        var lease = new Lease(this, _transport, new LockClaim(key, options, _transport.Time), options);
        return lease.TryAcquireAsync(waits: false, cancellationToken);
    }

    /// <inheritdoc/>
    public Task<ILease> AcquireSemaphoreAsync(
        string prefix,
        int limit,
        LockOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(prefix);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(limit);
        options ??= new();
        var claim = new SemaphoreClaim(prefix.TrimEnd('/') + "/", limit, options.Value);
        return AcquireAsync(claim, options, IsOutage, cancellationToken);
    }

    /// <inheritdoc/>
    public async Task RunAsLeaderAsync(
        string key,
        Func<ulong, CancellationToken, Task> work,
        LockOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(work);
        options ??= new();
        var hasLed = false;
        while (true)
        {
            var claim = new LockClaim(key, options, _transport.Time);
            var lease = await AcquireAsync(claim, options, ShouldRetry, cancellationToken).ConfigureAwait(false);
            await using var release = lease.ConfigureAwait(false);
            using var term = CancellationTokenSource.CreateLinkedTokenSource(lease.Lost, cancellationToken);
            hasLed = true;
            _transport.Logger.LogBecameLeader(key, lease.FencingIndex);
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

        // An operator can repair a token or a policy while the process runs, and it must then lead again.
        bool ShouldRetry(PraetorException failure) =>
            IsOutage(failure)
            || failure is PraetorDeniedException
            || (hasLed && failure is PraetorConnectionLimitException);
    }

    private async Task<ILease> AcquireAsync(
        IClaim claim,
        LockOptions options,
        Func<PraetorException, bool> shouldRetry,
        CancellationToken cancellationToken
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(claim.Key, "key");
        using var first = await _contenders.EnterAsync(claim.Key, cancellationToken).ConfigureAwait(false);
        for (var failures = 1; ; failures++)
        {
            try
            {
                var attempt = new Lease(this, _transport, claim, options);
                if (await attempt.TryAcquireAsync(waits: true, cancellationToken).ConfigureAwait(false) is { } lease)
                {
                    return lease;
                }
            }
            catch (PraetorException failure)
                when (shouldRetry(failure) || (failures > 1 && failure is PraetorConnectionLimitException))
            {
                // The connection limit rejects only new contenders, and not one that has already been waiting.
                // The next attempt has a new session, so it does not matter what this one has written.
            }

            await Backoff.WaitAsync(failures, _transport.Time, cancellationToken).ConfigureAwait(false);
        }
    }

    // The servers reject a TTL with status 500.
    private static bool IsOutage(PraetorException failure) =>
        failure.IsTransient && !failure.Message.Contains("Invalid Session TTL", StringComparison.Ordinal);
}
