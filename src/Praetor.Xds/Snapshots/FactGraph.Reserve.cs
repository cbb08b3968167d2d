namespace Praetor.Xds.Snapshots;

// The steps of the ReserveKeeper. But for MustWait, only its loop calls the public ones.
internal sealed partial class FactGraph
{
    private static readonly FactState Suspended = new() { IsSuspended = true };
    private static readonly FactState Undecided = Suspended with { IsWaiting = true };
    private static readonly FactState Paused = new() { IsWaiting = true, Notes = ["the agent is freeing memory"] };

    // The lock guards the fields below.
    private readonly HashSet<FactNode> _pausedTops = [];
    private TaskCompletionSource _divisionDue = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly HashSet<Scope> _pausedScopes = [];
    private TaskCompletionSource? _pause;
    private bool _pausesAll;
    private ContendedServices _contended = new([], division: null);

    // The caller whose proxy is being rendered to free memory. It gets no service that the division has not counted.
    private Caller? _shrinking;

    /// <summary>Completes when a pause begins, or a proxy lacks a service that no division has decided on for it.</summary>
    public Task DivisionDue => _divisionDue.Task;

    /// <summary>Read without the lock.</summary>
    public bool IsPaused => _pause is not null;

    /// <summary>The memory of all facts and streams. Read without the lock.</summary>
    public long Bytes => _memory.Bytes;

    /// <inheritdoc cref="FactMemory.StepBytes"/>
    public long StepBytes => _memory.StepBytes;

    /// <summary>Whether a query must not grow to so many bytes until a pause has ended. The pause of one token stops no shared query.</summary>
    public bool MustWait(FactNode query, long bytes, out Task pause)
    {
        lock (_gate)
        {
            var growth = bytes - (query.State?.OwnBytes ?? 0);
            var mustWait = growth > FactMemory.UsualGrowthMax && PauseIfShortLocked(query.Scope);
            pause = _pause?.Task ?? Task.CompletedTask;
            return mustWait;
        }
    }

    /// <summary>Decides anew which copies of upstreams are suspended, and renders the proxies that must drop some.</summary>
    public Division Divide()
    {
        Division division;
        List<(FactNode Top, FactNode Proxy, bool Drops)> proxies;
        lock (_gate)
        {
            division = DivideLocked();
            var freed = division
                .Dropped.AggregateBy(static it => it.Caller, 0L, static (sum, it) => sum + it.BytesHeld)
                .ToDictionary();
            proxies =
            [
                .. from top in _tops
                let proxy = ProxyOf(top)
                where proxy is not null && proxy.Suspended != proxy.Caller.Allowance.Suspended
                let bytes = freed.GetValueOrDefault(proxy.Caller)
                orderby bytes descending
                select (top, proxy, bytes > 0),
            ];
        }

        // A proxy may also grow when it is rendered. The next division then counts that first.
        var bytesMaxNow = Bytes + StepBytes;
        foreach (var (top, proxy, drops) in proxies)
        {
            if (drops && Bytes <= bytesMaxNow)
            {
                Shrink(proxy);
            }

            top.Wake?.Invoke();
        }

        return division;
    }

    /// <summary>Lets proxies and queries go on.</summary>
    public void EndPause()
    {
        FactNode[] paused;
        lock (_gate)
        {
            _pause?.SetResult();
            (_pause, _pausesAll) = (null, false);
            _pausedScopes.Clear();
            paused = [.. _pausedTops];
            _pausedTops.Clear();
        }

        Array.ForEach(paused, static top => top.Wake?.Invoke());
    }

    /// <summary>During a pause a proxy is not rendered. Its stream gets the last state, unless the stream is new: that state may be minutes old.</summary>
    private FactState? StateInPauseLocked(FactNode top)
    {
        if (ProxyOf(top) is not { } proxy || !PauseIfShortLocked(top.Scope))
        {
            return null;
        }

        _pausedTops.Add(top);
        return top.Held is null ? Paused : proxy.State;
    }

    /// <summary>Renderings that were under way can take a token a little beyond its share. Its streams are then checked again after the division.</summary>
    private bool AwaitsDivisionLocked(FactNode top)
    {
        var scope = top.Scope;
        if (
            scope.Bytes / 5 * 4 > _memory.ShareOf(scope)
            || !scope.Nodes.Values.Any(static it => it.IsProxy)
            || !PauseIfShortLocked(scope)
        )
        {
            return false;
        }

        _pausedTops.Add(top);
        return true;
    }

    /// <summary>Whether the token is paused. One that nears its own share pauses no other.</summary>
    private bool PauseIfShortLocked(Scope scope)
    {
        _pausesAll |= _memory.IsShort;
        if (_memory.IsShortFor(scope))
        {
            _pausedScopes.Add(scope);
        }

        var isPaused = _pausesAll || _pausedScopes.Contains(scope);
        if (isPaused && _pause is null)
        {
            _pause = new(TaskCreationOptions.RunContinuationsAsynchronously);
            _divisionDue.TrySetResult();
        }

        return isPaused;
    }

    /// <summary>The state that replaces the parts of a service for a proxy; null if it may read them. A first configuration waits for the decision.</summary>
    private FactState? StandInFor(FactNode proxy, string service)
    {
        lock (_gate)
        {
            var (suspended, admitted) = proxy.Caller.Allowance;
            if (suspended.ContainsKey(service))
            {
                return Suspended;
            }

            var needsAdmission = proxy.Caller == _shrinking || _contended.BytesOf(proxy.Scope, service) is not null;
            return !needsAdmission || admitted.Contains(service) ? null
                : proxy.State?.Value is null ? Undecided
                : Suspended;
        }
    }

    private void SetOwnedInputs(FactNode part, HashSet<(string Owner, FactNode? Part)>? owned)
    {
        if (owned is null)
        {
            return;
        }

        lock (_gate)
        {
            part.OwnedInputs = [.. owned];
            if (
                Array.Exists(
                    part.OwnedInputs,
                    it => it.Part is null && !part.Caller.Allowance.Suspended.ContainsKey(it.Owner)
                )
            )
            {
                _divisionDue.TrySetResult();
            }
        }
    }

    private Division DivideLocked()
    {
        var scopes = _tops
            .Select(static it => it.Scope)
            .Distinct()
            .Where(static it => !it.Overrun.IsCancellationRequested)
            .ToList();
        var copies = UpstreamCopy.AllOf(scopes, _contended);
        var division = _memory.Divide(scopes, copies);
        var callers = copies.GroupBy(static it => it.Caller).ToLookup(static it => it.Key.Scope);
        foreach (var scope in scopes)
        {
            scope.Allowances = callers[scope]
                .ToDictionary(
                    static it => it.Key.Identity,
                    it => it.Key.Allowance.After(division, it),
                    StringComparer.Ordinal
                );
        }

        _contended = new(copies, division);
        _divisionDue = new(TaskCreationOptions.RunContinuationsAsynchronously);
        return division;
    }

    private static FactNode? ProxyOf(FactNode top) => top.Inputs is [{ Key: { IsProxy: true } proxy }] ? proxy : null;

    /// <summary>Renders a proxy without its stream, which may be stalled. The stream may also end meanwhile, so a further reader keeps the facts.</summary>
    private void Shrink(FactNode proxy)
    {
        var reader = new FactNode(null, proxy.Scope, proxy.Scope) { Inputs = [new(proxy, 0)] };
        lock (_gate)
        {
            if (proxy.Readers.Count == 0)
            {
                return;
            }

            proxy.Readers.Add(reader);
            _shrinking = proxy.Caller;
        }

        Refresh(proxy, proxy.Scope);
        Replace(reader, Nothing, []);
        lock (_gate)
        {
            _shrinking = null;
            _memory.Count(reader, 0);
        }
    }
}
