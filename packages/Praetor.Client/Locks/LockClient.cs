namespace Praetor.Client;

/// <summary>
/// Locks, semaphores and leader election, which use <c>/v1/session</c> and <c>/v1/txn</c>. The ACL token needs
/// <c>session:write</c> for the agent's node and <c>key:write</c> for the key.
/// </summary>
public class LockClient
{
    private readonly ContenderQueues _contenders = new();

    /// <summary>Creates a client for mocking. Override the methods that the test calls.</summary>
    protected LockClient() { }

    internal LockClient(PraetorClient client, ApiTransport transport)
    {
        Client = client;
        Transport = transport;
    }

    private PraetorClient Client => field ?? throw ApiTransport.CreateMockError();

    private ApiTransport Transport => field ?? throw ApiTransport.CreateMockError();

    /// <summary>Waits for the lock. It keeps waiting while there is no agent or no leader.</summary>
    /// <exception cref="PraetorConflictException">The key exists, and has never been used as a lock.</exception>
    /// <exception cref="PraetorConnectionLimitException">There is no connection left for another lock.</exception>
    /// <exception cref="PraetorException">The agent rejects the ACL token or the options.</exception>
    public virtual Task<Lease> AcquireAsync(
        string key,
        LockOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        options = options?.Copy() ?? new();
        return ContendAsync(new LockClaim(key, options, Transport.Time), options, IsOutage, cancellationToken);
    }

    /// <summary>Acquires the lock if it is free now, and otherwise returns null.</summary>
    /// <exception cref="PraetorException">
    /// A request failed, the key is not a lock, or there is no connection left for another lock.
    /// </exception>
    public virtual Task<Lease?> TryAcquireAsync(
        string key,
        LockOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        options = options?.Copy() ?? new();
        var lease = new SessionLease(Client, Transport, new LockClaim(key, options, Transport.Time), options);
        return lease.TryAcquireAsync(waits: false, cancellationToken);
    }

    /// <summary>
    /// Waits for one of <paramref name="limit"/> slots. It keeps waiting while there is no agent or no leader.
    /// </summary>
    /// <exception cref="PraetorConflictException">
    /// The prefix contains a lock, or a semaphore that is held with another limit.
    /// </exception>
    /// <exception cref="PraetorConnectionLimitException">There is no connection left for the semaphore.</exception>
    /// <exception cref="PraetorException">The agent rejects the ACL token or the options.</exception>
    public virtual Task<Lease> AcquireSemaphoreAsync(
        string prefix,
        int limit,
        SemaphoreOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(prefix);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(limit);
        options ??= new();
        var claim = new SemaphoreClaim(prefix.TrimEnd('/') + "/", limit, options.Value);
        return ContendAsync(claim, new() { SessionTtl = options.SessionTtl }, IsOutage, cancellationToken);
    }

    /// <summary>
    /// Runs <paramref name="work"/> whenever this process holds the lock. The work receives the lease, and a
    /// cancellation token that is cancelled when the lock is lost. The process then becomes a candidate again. The
    /// method completes when the work throws or returns while the process still leads.
    /// </summary>
    /// <remarks>
    /// If the ACL token is unknown or lacks a permission, the method logs a warning and keeps trying.
    /// </remarks>
    /// <exception cref="PraetorConflictException">The key exists, and has never been used as a lock.</exception>
    /// <exception cref="PraetorException">
    /// The agent rejects the options, or there is no connection left for the first attempt.
    /// </exception>
    public virtual async Task RunAsLeaderAsync(
        string key,
        Func<Lease, CancellationToken, Task> work,
        LockOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(work);
        options = options?.Copy() ?? new();
        var hasLed = false;
        while (true)
        {
            var claim = new LockClaim(key, options, Transport.Time);
            var lease = await ContendAsync(claim, options, ShouldRetry, cancellationToken).ConfigureAwait(false);
            await using var release = lease.ConfigureAwait(false);
            using var term = CancellationTokenSource.CreateLinkedTokenSource(lease.Lost, cancellationToken);
            hasLed = true;
            Transport.Logger.LogBecameLeader(key, lease.FencingIndex);
            try
            {
                await work(lease, term.Token).ConfigureAwait(false);
                if (lease.IsHeld)
                {
                    return;
                }
            }
            catch (Exception) when (term.IsCancellationRequested || !lease.IsHeld)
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

    /// <summary>
    /// Deletes the key of a lock, which a release leaves behind. Returns false if the lock is held or was just
    /// acquired.
    /// </summary>
    /// <exception cref="PraetorConflictException">The key exists, and has never been used as a lock.</exception>
    public virtual async Task<bool> TryDeleteAsync(
        string key,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        OptionRules.KeyValueTryDelete.Check(options);
        var read = await Client
            .KeyValue.GetAsync(
                key,
                new()
                {
                    Token = options?.Token,
                    Datacenter = options?.Datacenter,
                    Timeout = options?.Timeout,
                    AgentAddress = options?.AgentAddress,
                },
                cancellationToken
            )
            .ConfigureAwait(false);
        if (read.Value is not { } entry)
        {
            return true;
        }

        return new LockClaim(key, new(), Transport.Time).IsFree([entry])
            && await Client
                .KeyValue.TryDeleteAsync(key, entry.ModifyIndex, options, cancellationToken)
                .ConfigureAwait(false);
    }

    private async Task<Lease> ContendAsync(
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
                var attempt = new SessionLease(Client, Transport, claim, options);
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

            await Backoff.WaitAsync(failures, Transport.Time, cancellationToken).ConfigureAwait(false);
        }
    }

    // The TTL is the only input that the servers can reject with status 500. Other rejections pass by themselves, such
    // as that of a session on a new agent whose node is not in the catalog yet.
    private static bool IsOutage(PraetorException failure) =>
        (failure.IsTransient || failure.IsOutage || failure.StatusCode == System.Net.HttpStatusCode.InternalServerError)
        && !failure.Message.Contains("Invalid Session TTL", StringComparison.Ordinal);
}
