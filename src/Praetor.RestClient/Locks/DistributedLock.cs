using System.Net;

namespace Praetor.RestClient.Locks;

/// <summary>
/// A lock that processes share through KV entries, in the same format as Consul's own clients. Take the lock once,
/// watch for its loss, and dispose it to release it. This class is not thread-safe.
/// </summary>
/// <remarks>
/// A session identifies the holder. If the holder's process or node fails, the session expires after its TTL, and the
/// servers release the lock.
/// </remarks>
public abstract class DistributedLock : IAsyncDisposable
{
    // The wait time of the blocking query for the lock.
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(15);

    // A lost session's lock delay is 15 s by default. Its expiry wakes no blocking query, so contenders must poll.
    private static readonly TimeSpan RejectedPause = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MonitorPause = TimeSpan.FromSeconds(1);

    // How long an attempt that has begun may take after the timeout or a cancellation: more than the 7 s for which
    // servers hold a request during an election. Then the session is destroyed, which frees the lock if the attempt has
    // taken it.
    private static readonly TimeSpan AttemptMax = TimeSpan.FromSeconds(10);

    private readonly LockSettings _settings;
    private readonly TimeProvider _time;
    private LockSession? _session;

    private protected DistributedLock(ApiClient client, LockSettings settings, TimeProvider time)
    {
        Client = client;
        _settings = settings;
        _time = time;
    }

    private protected ApiClient Client { get; }

    /// <summary>What happens to the session's locked KV entries when it is invalidated.</summary>
    private protected abstract string SessionBehavior { get; }

    /// <summary>Waits until the lock is free, and takes it.</summary>
    /// <param name="timeout">
    /// Cancels the wait for other holders. The first attempt is made regardless, so a free lock is taken.
    /// </param>
    /// <param name="cancellationToken">Cancels the first attempt too.</param>
    /// <exception cref="ApiException">
    /// A request has failed, the session could not be renewed, or the KV entries belong to something else.
    /// </exception>
    /// <exception cref="OperationCanceledException">
    /// The lock was not acquired in time. It must still be disposed.
    /// </exception>
    public async Task AcquireAsync(CancellationToken timeout, CancellationToken cancellationToken)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(timeout, over.Token);
        using var hanging = new CancellationTokenSource(Timeout.InfiniteTimeSpan, _time);
        await using var armed = waiting.Token.Register(() => hanging.CancelAfter(AttemptMax));
        try
        {
            _session = await LockSession
                .CreateAsync(Client, _settings, SessionBehavior, _time, over.Token)
                .WaitAsync(hanging.Token);
            var competing = CompeteAsync(waiting.Token, over.Token).WaitAsync(hanging.Token);
            var overdue = WaitUntilOverdueAsync(over.Token);
            await Task.WhenAny(competing, overdue);
            if (overdue.IsCompletedSuccessfully)
            {
                throw new ApiException(
                    "The session could not be renewed before the lock was acquired. Check the agent, and try again."
                );
            }

            await competing;
        }
        finally
        {
            over.Cancel();
        }
    }

    // A blocking query to a hanging agent looks like a query for a lock that does not change. Only the renewals show
    // the difference.
    private Task WaitUntilOverdueAsync(CancellationToken cancellationToken) =>
        Session.WaitUntilOverdueAsync(MonitorPause * _settings.MonitorRetries, cancellationToken);

    private async Task CompeteAsync(CancellationToken waiting, CancellationToken cancellationToken)
    {
        await EnterAsync(Holder);
        var (index, rejections) = (0UL, 0);
        for (var isFirst = true; ; isFirst = false)
        {
            var limit = isFirst ? cancellationToken : waiting;
            limit.ThrowIfCancellationRequested();
            var options = new ReadOptions { WaitIndex = index, WaitTime = WaitMax };
            TakeAttempt attempt;
            try
            {
                attempt = await TakeAsync(Holder, options, limit);
            }
            catch (ApiException busy) when (busy.Status == HttpStatusCode.TooManyRequests && !isFirst)
            {
                // An agent at its connection limit rejects new contenders. A contender that already waits tries again.
                attempt = TakeAttempt.Rejected;
            }

            if (attempt.IsTaken)
            {
                return;
            }

            rejections = attempt.WaitIndex is null ? rejections + 1 : 0;
            index = attempt.WaitIndex ?? 0;
            if (rejections > 1)
            {
                await Task.Delay(RejectedPause, _time, limit);
            }
        }
    }

    /// <summary>
    /// Completes when another process may hold the lock: the session was invalidated, an operator has released the
    /// lock, or the agent does not respond.
    /// </summary>
    /// <returns>The cause, as a clause for a message.</returns>
    public async Task<string> WaitUntilLostAsync(CancellationToken cancellationToken)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var (monitor, overdue) = (MonitorAsync(over.Token), WaitUntilOverdueAsync(over.Token));
        await Task.WhenAny(monitor, overdue);
        over.Cancel();
        try
        {
            await Task.WhenAll(monitor, overdue);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // One task has detected the loss, and the other was cancelled above.
        }

        return monitor.IsCompletedSuccessfully
            ? await monitor
            : "the agent has not confirmed a renewal of the session in time";
    }

    private async Task<string> MonitorAsync(CancellationToken cancellationToken)
    {
        var (index, failures) = (0UL, 0);
        while (true)
        {
            try
            {
                var options = new ReadOptions { WaitIndex = index, RequireConsistent = true };
                var (isHeld, newIndex) = await IsHeldAsync(Holder, options, cancellationToken);
                if (!isHeld)
                {
                    return "the session was invalidated, or someone has released or deleted the lock";
                }

                (index, failures) = (newIndex, 0);
            }
            catch (ApiException failure)
            {
                if (failures++ >= _settings.MonitorRetries)
                {
                    return $"the agent could not confirm that the lock is still held: {failure.Message}";
                }

                // The retry must not block. Otherwise no success would separate this failure from the next one.
                index = 0;
                await Task.Delay(MonitorPause, _time, cancellationToken);
            }
        }
    }

    /// <summary>Releases the lock, if it is held.</summary>
    /// <exception cref="ApiException">
    /// The request failed. The lock is released when its session is invalidated.
    /// </exception>
    public abstract Task ReleaseAsync();

    /// <summary>Deletes the lock's KV entries after its release. Returns false if another process uses them.</summary>
    /// <exception cref="ApiException">The request failed.</exception>
    public abstract Task<bool> CleanUpAsync();

    /// <summary>Destroys the session, which releases the lock if it is still held.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_session is { } session)
        {
            _session = null;
            await session.DisposeAsync();
        }

        GC.SuppressFinalize(this);
    }

    /// <summary>The ID of the session.</summary>
    /// <exception cref="InvalidOperationException">The lock was never taken, or is disposed.</exception>
    private protected string Holder => Session.Id;

    private LockSession Session => _session ?? throw new InvalidOperationException("The lock has no session");

    /// <summary>Called once, before the first attempt.</summary>
    private protected virtual Task EnterAsync(string session) => Task.CompletedTask;

    /// <summary>
    /// Reads the entries and takes the lock if it is free. Only reading may be cancelled: a write that has begun is
    /// finished.
    /// </summary>
    private protected abstract Task<TakeAttempt> TakeAsync(
        string session,
        ReadOptions options,
        CancellationToken cancellationToken
    );

    /// <summary>Whether the session holds the lock.</summary>
    private protected abstract Task<ReadResult<bool>> IsHeldAsync(
        string session,
        ReadOptions options,
        CancellationToken cancellationToken
    );
}
