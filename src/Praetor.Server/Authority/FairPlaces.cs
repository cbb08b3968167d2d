namespace Praetor.Server.Authority;

/// <summary>
/// A number of places for requests that have two owners, a token and an identity. A free place goes to the request whose owners have
/// waited longest since their last one. So neither many tokens for one identity nor one token for many identities, however often they
/// ask, delay a caller that asks seldom by more than one turn. From any thread.
/// </summary>
internal sealed class FairPlaces(int count)
{
    // Each choice looks at all that wait. Forty times what the default rate serves while a request may wait; beyond it the last is refused.
    private const int WaitingMax = 1024;

    // A minute and a half at the default rate. Then all owners are forgotten, and begin as equals.
    private const int OwnersMax = 8192;

    // Guards the fields below. Owners are kept as hashes, since a caller chooses the length of an identity.
    private readonly Lock _gate = new();
    private readonly List<Waiter> _waiting = [];
    private readonly Dictionary<int, long> _lastTurns = [];
    private int _free = count;
    private long _turns;

    /// <summary>Waits for a place, which the caller must <see cref="Release"/>. False if too many wait, or the wait was ended.</summary>
    public async ValueTask<bool> TryAcquireAsync(string token, string identity, CancellationToken ended)
    {
        var waiter = new Waiter(
            token.GetHashCode(StringComparison.Ordinal),
            identity.GetHashCode(StringComparison.Ordinal)
        );
        lock (_gate)
        {
            _waiting.Add(waiter);
            GrantLocked();
            if (_waiting.Count > WaitingMax)
            {
                EndLocked(_waiting.AsEnumerable().Reverse().MaxBy(RankLocked), hasPlace: false);
            }
        }

        using var registered = ended.Register(() =>
        {
            lock (_gate)
            {
                EndLocked(waiter, hasPlace: false);
            }
        });
        return await waiter.HasPlace.Task;
    }

    public void Release()
    {
        lock (_gate)
        {
            _free++;
            GrantLocked();
        }
    }

    private void GrantLocked()
    {
        if (_free == 0 || _waiting.MinBy(RankLocked) is not { } next)
        {
            return;
        }

        if (_lastTurns.Count >= OwnersMax)
        {
            _lastTurns.Clear();
        }

        _free--;
        _lastTurns[next.Token] = _lastTurns[next.Identity] = ++_turns;
        EndLocked(next, hasPlace: true);
    }

    /// <summary>The later turn of its owners decides. Among the requests of one token, as without access control, the identity does.</summary>
    private (long, long) RankLocked(Waiter waiter)
    {
        var (token, identity) = (
            _lastTurns.GetValueOrDefault(waiter.Token),
            _lastTurns.GetValueOrDefault(waiter.Identity)
        );
        return (Math.Max(token, identity), Math.Min(token, identity));
    }

    private void EndLocked(Waiter? waiter, bool hasPlace)
    {
        if (waiter is not null && _waiting.Remove(waiter))
        {
            waiter.HasPlace.SetResult(hasPlace);
        }
    }

    private sealed class Waiter(int token, int identity)
    {
        public int Token => token;

        public int Identity => identity;

        public TaskCompletionSource<bool> HasPlace { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
