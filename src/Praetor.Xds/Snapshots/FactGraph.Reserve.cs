using Praetor.Foundation.Text;

namespace Praetor.Xds.Snapshots;

// The steps of the ReserveKeeper. But for PauseOf, only its loop calls the public ones.
internal sealed partial class FactGraph
{
    private static readonly FactState Suspended = new() { IsSuspended = true };
    private static readonly FactState Undecided = Suspended with { IsWaiting = true };
    private static readonly FactState Paused = new() { IsWaiting = true, Notes = ["the agent is freeing memory"] };

    // The lock guards the fields below.
    private readonly HashSet<FactNode> _pausedTops = [];
    private TaskCompletionSource _divisionDue = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TaskCompletionSource? _pause;
    private ContendedServices _contended = new([], division: null);

    // The token whose proxy is being rendered to free memory. It gets no service that the division has not counted.
    private Scope? _shrinking;

    /// <summary>Completes when a pause begins, or a proxy lacks a service that no division has decided on for its token.</summary>
    public Task DivisionDue => _divisionDue.Task;

    /// <summary>Read without the lock.</summary>
    public bool IsPaused => _pause is not null;

    /// <summary>The memory of all facts and streams. Read without the lock.</summary>
    public long Bytes => _memory.Bytes;

    /// <summary>A task that ends with the pause, if a query must not grow to so many bytes until then; otherwise null.</summary>
    public Task? PauseOf(FactNode query, long bytes)
    {
        lock (_gate)
        {
            return query.IsShared || bytes - query.State!.OwnBytes <= FactMemory.UsualGrowthMax // A query has a state.
                ? null
                : PauseLocked(query.Scope);
        }
    }

    /// <summary>Decides anew which copies of upstreams are suspended, and renders the proxies that must drop some.</summary>
    public Division Divide()
    {
        Division division;
        List<FactNode> changed;
        List<FactNode> dropping;
        lock (_gate)
        {
            var scopes = _tops.Select(static it => it.Scope).Where(static it => it.IsLimited).Distinct().ToList();
            var copies = scopes.ConvertAll(it => UpstreamCopy.AllOf(it, _contended));
            division = _memory.Divide(copies);
            _contended = new(copies.SelectMany(static it => it), division);
            _divisionDue = new(TaskCreationOptions.RunContinuationsAsynchronously);
            var suspended = division.Suspended.ToLookup(static it => it.Scope);
            changed = ProxiesLocked(scopes.Where((scope, at) => ApplyLocked(scope, copies[at], suspended[scope])));
            var freed = division.Dropped.AggregateBy(static it => it.Scope, 0L, static (sum, it) => sum + it.BytesHeld);
            dropping = ProxiesLocked(freed.OrderByDescending(static it => it.Value).Select(static it => it.Key));
        }

        // A proxy may also grow when it is rendered. The next division then counts that first.
        var bytesMaxNow = Bytes + _memory.StepBytes;
        foreach (var top in dropping.TakeWhile(_ => Bytes <= bytesMaxNow))
        {
            RenderFor(top);
        }

        changed.ForEach(static top => top.Wake?.Invoke());
        return division;
    }

    /// <summary>Lets proxies and queries go on.</summary>
    public void EndPause()
    {
        FactNode[] paused;
        lock (_gate)
        {
            _pause?.SetResult();
            _pause = null;
            paused = [.. _pausedTops];
            _pausedTops.Clear();
        }

        Array.ForEach(paused, static top => top.Wake?.Invoke());
    }

    /// <summary>During a pause a proxy is not rendered. Its stream gets the last state, unless the stream is new: that state may be minutes old.</summary>
    private FactState? StateInPauseLocked(FactNode top)
    {
        if (!FollowsProxy(top) || PauseLocked(top.Scope) is null)
        {
            return null;
        }

        _pausedTops.Add(top);
        return top.Held is null ? Paused : top.Inputs[0].Key.State;
    }

    private Task? PauseLocked(Scope scope)
    {
        if (scope.IsLimited && _pause is null && _memory.IsShort)
        {
            _pause = new(TaskCreationOptions.RunContinuationsAsynchronously);
            _divisionDue.TrySetResult();
        }

        return scope.IsLimited ? _pause?.Task : null;
    }

    /// <summary>The state that replaces the parts of a service for a proxy; null if it may read them. A first configuration waits for the decision.</summary>
    private FactState? StandInFor(FactNode proxy, string service)
    {
        lock (_gate)
        {
            var scope = proxy.Scope;
            if (scope.Suspended.ContainsKey(service))
            {
                return Suspended;
            }

            var needsAdmission =
                scope.IsLimited && (scope == _shrinking || _contended.BytesOf(scope, service) is not null);
            return !needsAdmission || scope.Admitted.Contains(service) ? null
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
            if (Array.Exists(part.OwnedInputs, it => it.Part is null && !part.Scope.Suspended.ContainsKey(it.Owner)))
            {
                _divisionDue.TrySetResult();
            }
        }
    }

    /// <returns>Whether the token's proxies must be rendered again.</returns>
    private static bool ApplyLocked(Scope scope, List<UpstreamCopy> copies, IEnumerable<UpstreamCopy> suspended)
    {
        var next = suspended.ToDictionary(static it => it.Service, static it => it.Bytes, NameCase.Comparer);

        // A copy of unknown size was not counted. If its service is contended, the next division has an estimate.
        scope.Admitted = copies
            .Where(static it => it is not { IsLeftOut: true, Bytes: 0 })
            .Select(static it => it.Service)
            .Where(it => !next.ContainsKey(it))
            .ToHashSet(NameCase.Comparer);
        var isSame =
            next.Count == scope.Suspended.Count
            && next.Keys.All(scope.Suspended.ContainsKey)
            && next.Count == copies.Count(static it => it.IsLeftOut);
        scope.Suspended = isSame ? scope.Suspended : next;
        return !isSame;
    }

    private List<FactNode> ProxiesLocked(IEnumerable<Scope> scopes) =>
        [.. scopes.Join(_tops.Where(FollowsProxy), static it => it, static top => top.Scope, static (_, top) => top)];

    private static bool FollowsProxy(FactNode top) => top.Inputs is [{ Key.IsProxy: true }];

    /// <summary>Its stream may be stalled or gone. It may also end meanwhile, so a reader of this method's own keeps the facts.</summary>
    private void RenderFor(FactNode top)
    {
        if (top.Inputs is not [{ Key.Fact: { } proxy }])
        {
            return;
        }

        var reader = new FactNode(null, top.Scope, top.Scope);
        reader.Inputs = [new(Link(reader, proxy, top.Scope), 0)];
        lock (_gate)
        {
            _shrinking = top.Scope;
        }

        Refresh(reader.Inputs[0].Key, top.Scope);
        Replace(reader, Nothing, []);
        lock (_gate)
        {
            _shrinking = null;
            _memory.Count(reader, 0);
        }

        top.Wake?.Invoke();
    }
}
