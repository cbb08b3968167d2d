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
    /// Cancelled soon after the token got other rules, expired or was deleted. An answer that must not be late by that
    /// time needs <see cref="TokenResolver.StillHasAsync"/>.
    /// </summary>
    public CancellationToken Changed => _watched?.Changed.Token ?? CancellationToken.None;

    public void Dispose() => _watched?.Leave();
}

/// <summary>A token with the rights that some waiting requests were decided with.</summary>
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
/// Compares the tokens of waiting requests with their present rights at an interval, while there are such requests. One
/// comparison by level covers changes of tokens, roles and policies, expiry, restored snapshots and stale replies of
/// servers; and all requests of a token share one entry, where watches in the state would cost each request one for
/// each policy.
/// </summary>
internal sealed class TokenWatches(TokenResolver tokens, ChildTasks tasks, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    // For a token that needed a server: where the time to live is zero, each check is a call.
    private static readonly TimeSpan RemoteInterval = TimeSpan.FromSeconds(5);

    // Guards the two collections. The list is not empty exactly while the task of the checks runs.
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

    // In a task of its own, so that a server which does not answer delays no other token.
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
