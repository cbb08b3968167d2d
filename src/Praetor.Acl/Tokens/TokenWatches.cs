using Praetor.Foundation.Loops;
using Permissions = Praetor.Acl.Authorizer.Authorizer;

namespace Praetor.Acl.Tokens;

/// <summary>
/// Tells a request that waits or streams when its token has changed. Disposed once, when the request ends.
/// </summary>
public readonly record struct TokenWatch : IDisposable
{
    private readonly WatchedToken? _watched;

    internal TokenWatch(WatchedToken watched) => _watched = watched;

    /// <summary>
    /// Cancelled shortly after the token's rules change, or the token expires or is deleted. Use
    /// <see cref="TokenResolver.StillHasAsync"/> if that delay is not acceptable.
    /// </summary>
    public CancellationToken Changed => _watched?.Changed.Token ?? CancellationToken.None;

    public void Dispose() => _watched?.Leave();
}

/// <summary>A token, and the permissions that authorized its waiting requests.</summary>
internal sealed class WatchedToken(string secret, Permissions permissions)
{
    private int _requests;

    public string Secret => secret;

    public Permissions Permissions => permissions;

    /// <summary>Not disposed: it has no timer, and requests may still read its token.</summary>
    public CancellationTokenSource Changed { get; } = new();

    public bool IsNeeded => Volatile.Read(ref _requests) > 0 && !Changed.IsCancellationRequested;

    /// <summary>The timestamp before which it is not checked again.</summary>
    public long CheckAt { get; set; } = long.MinValue;

    public void Enter() => Interlocked.Increment(ref _requests);

    public void Leave() => Interlocked.Decrement(ref _requests);
}

/// <summary>
/// Periodically checks whether the tokens of waiting requests still have the same permissions. Polling covers changed
/// tokens, roles and policies, expiry, snapshot restores and stale server replies. All requests with a token share one
/// entry. State watches would instead cost one watch per request and policy.
/// </summary>
internal sealed class TokenWatches(TokenResolver tokens, ChildTasks tasks, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    // The interval for tokens that need a server. With a TTL of zero, each check is an RPC.
    private static readonly TimeSpan RemoteInterval = TimeSpan.FromSeconds(5);

    // Guards both collections. The polling task runs exactly while the list is not empty.
    private readonly Lock _lock = new();
    private readonly List<WatchedToken> _all = [];
    private readonly Dictionary<string, WatchedToken> _newest = [];

    public TokenWatch Add(string secret, Permissions permissions)
    {
        WatchedToken? watched;
        bool isFirst;
        lock (_lock)
        {
            isFirst = _all.Count == 0;
            if (
                !_newest.TryGetValue(secret, out watched)
                || watched.Changed.IsCancellationRequested
                || !watched.Permissions.HasSameRules(permissions)
            )
            {
                _newest[secret] = watched = new WatchedToken(secret, permissions);
                _all.Add(watched);
            }

            watched.Enter();
        }

        if (isFirst)
        {
            tasks.Begin(CheckAllAsync);
        }

        return new TokenWatch(watched);
    }

    private async Task CheckAllAsync(CancellationToken stopping)
    {
        var needed = new List<WatchedToken>();
        do
        {
            await Task.Delay(Interval, time, stopping);
            CollectNeeded(needed);
            var now = time.GetTimestamp();
            foreach (var watched in needed)
            {
                if (now >= watched.CheckAt && tokens.Cached(watched.Secret)?.HasSameRules(watched.Permissions) != true)
                {
                    BeginCheck(watched);
                }
            }
        } while (needed.Count > 0);
    }

    private void CollectNeeded(List<WatchedToken> needed)
    {
        needed.Clear();
        lock (_lock)
        {
            foreach (var watched in _all)
            {
                if (watched.IsNeeded)
                {
                    needed.Add(watched);
                }
                else if (_newest.GetValueOrDefault(watched.Secret) == watched)
                {
                    _newest.Remove(watched.Secret);
                }
            }

            _all.Clear();
            _all.AddRange(needed);
        }
    }

    // Each check has its own task, so that an unresponsive server does not delay other tokens.
    private void BeginCheck(WatchedToken watched)
    {
        watched.CheckAt = Timestamps.Never;
        tasks.Begin(async stopping =>
        {
            if (!await tokens.StillHasAsync(watched.Secret, watched.Permissions, stopping))
            {
                watched.Changed.Cancel();
            }

            watched.CheckAt = time.TimestampAfter(
                tokens.Cached(watched.Secret) is null ? RemoteInterval : TimeSpan.Zero
            );
        });
    }
}
