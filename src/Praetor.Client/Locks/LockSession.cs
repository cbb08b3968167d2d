using Praetor.Client.Sessions;

namespace Praetor.Client.Locks;

/// <summary>The session of a lock. It is renewed until it is disposed, and then destroyed.</summary>
internal sealed class LockSession : IAsyncDisposable
{
    private const int TtlSeconds = 15;
    private static readonly TimeSpan Ttl = TimeSpan.FromSeconds(TtlSeconds);
    private static readonly TimeSpan RenewEvery = TimeSpan.FromSeconds(TtlSeconds / 3.0);

    private readonly ApiClient _client;
    private readonly TimeProvider _time;
    private readonly CancellationTokenSource _disposed = new();
    private readonly Task _renewing;

    // The timestamp of the last renewal that the servers confirmed. Written by the loop that renews, read by the holder.
    private long _renewed;

    private LockSession(ApiClient client, string id, TimeProvider time)
    {
        (_client, Id, _time) = (client, id, time);
        _renewed = time.GetTimestamp();
        _renewing = RenewAsync();
    }

    public string Id { get; }

    /// <param name="client">The agent.</param>
    /// <param name="name">The name to display.</param>
    /// <param name="behavior">What becomes of the entries that it locks when it ends.</param>
    /// <param name="time">For the renewals.</param>
    /// <param name="cancellationToken">Ends the request.</param>
    public static async Task<LockSession> CreateAsync(
        ApiClient client,
        string name,
        string behavior,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var definition = new SessionDefinition
        {
            Name = name,
            Ttl = $"{TtlSeconds}s",
            Behavior = behavior,
        };
        return new LockSession(client, await client.Sessions.CreateAsync(definition, cancellationToken), time);
    }

    /// <summary>Completes when no renewal was confirmed for the TTL and the given time.</summary>
    public async Task WaitUntilOverdueAsync(TimeSpan tolerance, CancellationToken cancellationToken)
    {
        while (true)
        {
            var rest = Ttl + tolerance - _time.GetElapsedTime(Volatile.Read(ref _renewed));
            if (rest <= TimeSpan.Zero)
            {
                return;
            }

            await Task.Delay(rest < Ttl ? rest : Ttl, _time, cancellationToken);
        }
    }

    public async ValueTask DisposeAsync()
    {
        _disposed.Cancel();
        await _renewing;
        _disposed.Dispose();
        try
        {
            using var slow = new CancellationTokenSource(Ttl, _time);
            await _client.Sessions.DestroyAsync(Id, slow.Token);
        }
        catch (Exception failure) when (failure is ApiException or OperationCanceledException)
        {
            // It ends by its TTL.
        }
    }

    private async Task RenewAsync()
    {
        try
        {
            do
            {
                await Task.Delay(RenewEvery, _time, _disposed.Token);
            } while (await TryRenewAsync());
        }
        catch (OperationCanceledException)
        {
            // Disposed.
        }
    }

    /// <summary>False if the session has ended, which the entry of the lock then shows.</summary>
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
        catch (ApiException)
        {
            // Tried again: a new leader gives all sessions their whole TTL.
            return true;
        }
    }
}
