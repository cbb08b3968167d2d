namespace Praetor.Client;

/// <summary>
/// Releases the claim of a lease that has ended, and destroys its session. It keeps trying during an outage. A new
/// leader starts the TTL of every session again, so contenders would otherwise wait for that TTL and the lock delay.
/// </summary>
/// <param name="client">The client of the lease.</param>
/// <param name="time">The client's clock.</param>
/// <param name="sessionId">The session of the lease.</param>
/// <param name="claim">Null if the session cannot hold a claim.</param>
internal sealed class SessionRelease(PraetorClient client, TimeProvider time, string sessionId, IClaim? claim)
{
    // A release must not hold up a shutdown.
    private static readonly RequestOptions Brief = new() { Timeout = TimeSpan.FromSeconds(5) };

    // This ends the attempts if the cluster never returns. After a longer outage, the session expires by its TTL.
    private static readonly TimeSpan RetryMax = TimeSpan.FromHours(1);

    private IClaim? _unreleased = claim;

    /// <summary>Waits for at most two attempts, of which the second goes to the next agent. It never throws.</summary>
    public async Task StartAsync()
    {
        if (!await TryFinishAsync().ConfigureAwait(false) && !await TryFinishAsync().ConfigureAwait(false))
        {
            _ = RetryAsync();
        }
    }

    private async Task RetryAsync()
    {
        var (started, failures) = (time.GetTimestamp(), 0);
        do
        {
            await Backoff.WaitAsync(++failures, time, CancellationToken.None).ConfigureAwait(false);
        } while (!await TryFinishAsync().ConfigureAwait(false) && time.GetElapsedTime(started) < RetryMax);
    }

    private async Task<bool> TryFinishAsync()
    {
        // The release comes first, because destroying the session of a holder would start the lock delay.
        if (
            _unreleased is not null
            && await NeedsRetryAsync(client.TransactAsync([_unreleased.Release(sessionId)], Brief))
                .ConfigureAwait(false)
        )
        {
            return false;
        }

        _unreleased = null;
        return !await NeedsRetryAsync(client.Sessions.DestroyAsync(sessionId, Brief)).ConfigureAwait(false);
    }

    // Any other failure is final, for example because the session has expired or the client has been disposed of.
    private static async Task<bool> NeedsRetryAsync(Task call)
    {
        await call.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return call.Exception?.InnerException is PraetorException failure && (failure.IsOutage || failure.IsTransient);
    }
}
