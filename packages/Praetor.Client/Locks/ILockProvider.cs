namespace Praetor.Client;

/// <summary>
/// Locks, semaphores and leader election, which use <c>/v1/session</c> and <c>/v1/txn</c>. The ACL token needs
/// <c>session:write</c> for the agent's node and <c>key:write</c> for the key. <see cref="IPraetorClient"/> includes
/// this interface. Depend on it alone to replace locks in a unit test.
/// </summary>
public interface ILockProvider
{
    /// <summary>Waits for the lock. It keeps waiting while there is no agent or no leader.</summary>
    /// <exception cref="PraetorConflictException">The key exists, and has never been used as a lock.</exception>
    /// <exception cref="PraetorConnectionLimitException">There is no connection left for another lock.</exception>
    /// <exception cref="PraetorException">The agent rejects the ACL token or the options.</exception>
    Task<ILease> AcquireLockAsync(
        string key,
        LockOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Acquires the lock if it is free now, and otherwise returns null.</summary>
    /// <exception cref="PraetorException">
    /// A request failed, the key is not a lock, or there is no connection left for another lock.
    /// </exception>
    Task<ILease?> TryAcquireLockAsync(
        string key,
        LockOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Waits for one of <paramref name="limit"/> slots. It keeps waiting while there is no agent or no leader.
    /// </summary>
    /// <exception cref="PraetorConflictException">
    /// The prefix contains a lock, or a semaphore that is held with another limit.
    /// </exception>
    /// <exception cref="PraetorConnectionLimitException">There is no connection left for the semaphore.</exception>
    /// <exception cref="PraetorException">The agent rejects the ACL token or the options.</exception>
    Task<ILease> AcquireSemaphoreAsync(
        string prefix,
        int limit,
        LockOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Runs <paramref name="work"/> whenever this process holds the lock. The work receives the fencing index, and a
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
    Task RunAsLeaderAsync(
        string key,
        Func<ulong, CancellationToken, Task> work,
        LockOptions? options = null,
        CancellationToken cancellationToken = default
    );
}
