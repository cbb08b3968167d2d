using Praetor.Foundation.Text;
using Praetor.RestClient.Sessions;

namespace Praetor.RestClient.Locks;

/// <summary>The session of a lock. It is renewed until it is disposed, and then destroyed.</summary>
internal sealed class LockSession : IAsyncDisposable
{
    // A stopping process waits this long to destroy its session. A healthy agent responds in milliseconds, and a
    // hanging agent must not use up the 10 s after which container engines kill the process.
    private static readonly TimeSpan DestroyingMax = TimeSpan.FromSeconds(3);

    private readonly TimeSpan _ttl;
    private readonly ApiClient _client;
    private readonly TimeProvider _time;
    private readonly CancellationTokenSource _disposed = new();
    private readonly Task _renewing;

    // The timestamp of the last renewal that the servers confirmed. Written by the loop that renews, read by the
    // holder.
    private long _renewed;

    private LockSession(ApiClient client, string id, TimeSpan ttl, TimeProvider time)
    {
        (_client, Id, _ttl, _time) = (client, id, ttl, time);
        _renewed = time.GetTimestamp();
        _renewing = RenewAsync();
    }

    public string Id { get; }

    /// <param name="client">The agent.</param>
    /// <param name="settings">The name, the TTL and the lock delay.</param>
    /// <param name="behavior">What happens to the session's locked KV entries when it is invalidated.</param>
    /// <param name="time">For the renewals.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public static async Task<LockSession> CreateAsync(
        ApiClient client,
        LockSettings settings,
        string behavior,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var definition = new SessionDefinition
        {
            Name = settings.SessionName,
            Ttl = GoDuration.From(settings.SessionTtl).ToString(),
            LockDelay = settings.LockDelay is { } delay ? GoDuration.From(delay).ToString() : "",
            Behavior = behavior,
        };
        return new LockSession(
            client,
            await client.Sessions.CreateAsync(definition, cancellationToken),
            settings.SessionTtl,
            time
        );
    }

    /// <summary>Completes when no renewal was confirmed for the TTL plus the tolerance.</summary>
    public async Task WaitUntilOverdueAsync(TimeSpan tolerance, CancellationToken cancellationToken)
    {
        while (true)
        {
            var rest = _ttl + tolerance - _time.GetElapsedTime(Volatile.Read(ref _renewed));
            if (rest <= TimeSpan.Zero)
            {
                return;
            }

            await Task.Delay(rest < _ttl ? rest : _ttl, _time, cancellationToken);
        }
    }

    public async ValueTask DisposeAsync()
    {
        _disposed.Cancel();
        await _renewing;
        _disposed.Dispose();
        try
        {
            using var slow = new CancellationTokenSource(DestroyingMax, _time);
            await _client.Sessions.DestroyAsync(Id, slow.Token);
        }
        catch (Exception failure) when (failure is ApiException or OperationCanceledException)
        {
            // The session will expire after its TTL.
        }
    }

    private async Task RenewAsync()
    {
        try
        {
            do
            {
                await Task.Delay(_ttl / 3, _time, _disposed.Token);
            } while (await TryRenewAsync());
        }
        catch (OperationCanceledException)
        {
            // Disposed.
        }
    }

    /// <summary>
    /// Returns false if the session no longer exists. The holder learns that from the lock's KV entry.
    /// </summary>
    private async Task<bool> TryRenewAsync()
    {
        try
        {
            var exists = await _client.Sessions.RenewAsync(Id, _disposed.Token);
            if (exists)
            {
                Volatile.Write(ref _renewed, _time.GetTimestamp());
            }

            return exists;
        }
        catch (Exception failure) when (failure is ApiException or OperationCanceledException)
        {
            // The loop tries again unless the session is disposed, because a new leader gives all sessions their whole
            // TTL. .NET reports a connect timeout as a cancellation.
            return true;
        }
    }
}
