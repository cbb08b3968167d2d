using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Foundation;
using Praetor.Foundation.Loops;

namespace Praetor.Xds.Snapshots;

/// <summary>Follows a query for a node until the token is cancelled, and publishes its states in the graph.</summary>
internal delegate Task FollowQuery(FactGraph graph, FactNode node, CancellationToken cancellationToken);

/// <summary>
/// The facts that the proxies of this agent need, each once, with who reads what. From any thread.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>A new answer marks all that depends on it as stale, and wakes those streams. Nothing else is touched.</item>
/// <item>A stream brings its own fact up to date, on its own thread. A stale part is rendered only if something that it read differs.</item>
/// <item>A fact that is no longer read is dropped, and its query ends.</item>
/// </list>
/// </remarks>
/// <param name="site">The agent.</param>
/// <param name="follow">Asks the queries.</param>
/// <param name="bytesMax">For all facts and streams; see <see cref="FactMemory"/>. Replaced values may take a quarter more.</param>
/// <param name="logger">For bugs.</param>
internal sealed partial class FactGraph(Site site, FollowQuery follow, long bytesMax, ILogger logger)
{
    // A blocking query with its timers, here and in the server; a part without its value.
    private const int QueryBytes = 8 * 1024;
    private const int PartBytes = 512;

    private static readonly FactState Nothing = new();

    private readonly ChildTasks _queries = new(logger);

    // Guards the fields below, the scopes, and the nodes but for the rendering of a part.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Scope> _scopes = new(StringComparer.Ordinal);
    private readonly SharedScopes _shared = new();
    private readonly HashSet<FactNode> _tops = [];
    private readonly ReplacedValues _replaced = new(bytesMax / 4);
    private readonly FactMemory _memory = new(bytesMax);
    private long _version;

    /// <inheritdoc cref="SharedScopes.NextAsker"/>
    public Task NextAsker => _shared.NextAsker;

    /// <summary>Runs the queries until stopping.</summary>
    public Task RunAsync(CancellationToken stopping) => _queries.RunAsync(stopping);

    /// <summary>Follows a fact until the result is disposed.</summary>
    /// <param name="fact">What is needed.</param>
    /// <param name="token">The secret to ask with.</param>
    /// <param name="rights">Its present rights. The caller disposes the lease when they change.</param>
    /// <param name="wake">Called, on any thread, when <see cref="FactLease.Read"/> may give something new. Must not wait.</param>
    public FactLease Follow(Fact fact, string token, Authorizer rights, Action wake)
    {
        FactNode top;
        lock (_gate)
        {
            if (!_scopes.TryGetValue(token, out var scope) || !scope.Rights.HasSameRules(rights))
            {
                _scopes[token] = scope = _shared.NewScope(token, rights);
                scope.Sequence = ++_version;
            }

            if (scope.Leases++ == 0)
            {
                _shared.Add(scope);
            }

            top = new FactNode(null, scope, scope) { Wake = wake };
            _tops.Add(top);
        }

        top.Inputs = [new(Link(top, fact, top.Scope), 0)];
        return new FactLease(this, top);
    }

    /// <summary>
    /// Whose token a query is asked with. A shared query takes that of its payer, because servers give turns by token. Else it takes
    /// one that was not refused; if there is none, another with each attempt.
    /// </summary>
    public Scope? AskerOf(FactNode query, int attempt)
    {
        lock (_gate)
        {
            return query.Scope.Askers is not { } askers ? query.Scope
                : query.Payer is { Leases: > 0, IsRefused: false } ? query.Payer
                : askers.Count > 0 ? askers.Find(static it => !it.IsRefused) ?? askers[attempt % askers.Count]
                : null;
        }
    }

    /// <summary>The memory that an answer with instances would take, if its token has no room for that now; null if it has.</summary>
    public long? BytesWithoutRoom(FactNode query, Answer answer)
    {
        lock (_gate)
        {
            var bytes = Math.Min(answer.Bytes, _memory.RoomFor(query));
            return _memory.HasRoom(query, QueryBytes + bytes - query.Bytes) ? null : bytes;
        }
    }

    /// <summary>Replaces the state of a query, if it still has the expected one and the new one differs.</summary>
    /// <returns>How many streams were woken.</returns>
    public int Publish(FactNode query, FactState before, FactState after)
    {
        long room;
        lock (_gate)
        {
            room = _memory.RoomFor(query);
        }

        var fact = query.Fact!; // A query is a fact.
        after = fact switch
        {
            _ when after.OwnBytes <= room => after,
            ChainQuery => before.Failed(fact, FactMemory.Shortage),
            AllowedUpstreamsQuery => ServiceLists.Cut(after, fact, room),
            _ => InstanceShares.Cut(after, fact, room),
        };
        if (after.IsSameAs(before, fact))
        {
            return 0;
        }

        var woken = new List<Action>();
        Scope? overrun = null;
        lock (_gate)
        {
            if (ReferenceEquals(query.State, before))
            {
                after.Version = ++_version;
                query.State = after;
                MarkReadersLocked(query, woken);

                // An answer may arrive after the last reader has gone.
                _memory.Count(query, query.Readers.Count > 0 ? QueryBytes + after.OwnBytes : 0);
                var payer = query.Payer;
                overrun = payer.Bytes / 3 * 2 > _memory.ShareOf(payer) && ForgetLocked(payer) ? payer : null;
            }
        }

        overrun?.Overrun.Cancel();
        woken.ForEach(static wake => wake());
        return woken.Count;
    }

    internal FactState Read(FactNode top)
    {
        FactState? state;
        lock (_gate)
        {
            top.IsStale = false;
            state = StateInPauseLocked(top);
        }

        state ??= Refresh(top.Inputs[0].Key, top.Scope);
        top.Held = state.Footprint;
        if (_replaced.IsWalkDue)
        {
            LimitReplaced();
        }

        return state;
    }

    /// <summary>Sets what a stream holds itself, and says whether its token has more than its share.</summary>
    internal bool IsBeyondShare(FactNode top, long ownBytes)
    {
        lock (_gate)
        {
            _memory.Count(top, ownBytes);
            return top.Scope.Overrun.IsCancellationRequested
                || (top.Scope.Bytes > _memory.ShareOf(top.Scope) && !AwaitsDivisionLocked(top));
        }
    }

    internal void Release(FactNode top)
    {
        Replace(top, Nothing, []);
        lock (_gate)
        {
            _tops.Remove(top);
            _memory.Count(top, 0);
            if (--top.Scope.Leases == 0)
            {
                SharedScopes.Remove(top.Scope);
                ForgetLocked(top.Scope);
            }
        }
    }

    private void LimitReplaced()
    {
        List<FactNode> ending;
        lock (_gate)
        {
            var scopes = _replaced.IsWalkDue ? _replaced.FindExcess(_tops) : [];
            ending = [.. _tops.Where(top => scopes.Contains(top.Scope))];
            ending.ForEach(top => ForgetLocked(top.Scope));
        }

        foreach (var top in ending)
        {
            top.Scope.Overrun.Cancel();
            top.Wake?.Invoke();
        }
    }

    /// <summary>The mark is cleared first: a change that comes meanwhile sets it again.</summary>
    private FactState Refresh(FactNode node, Scope payer)
    {
        if (node.Fact is not IPart)
        {
            return node.State!; // A query has one from its start.
        }

        // Locks are taken from readers down to what they read, and no fact reads itself.
        lock (node.Rendering)
        {
            bool isStale;
            bool isResized;
            lock (_gate)
            {
                (isStale, node.IsStale) = (node.IsStale, false);
                var suspended = node.IsProxy ? node.Caller.Allowance.Suspended : null;
                isResized = _memory.TryResize(node) || node.Suspended != suspended;
                node.Suspended = suspended;
            }

            return node.State is { } state && !isResized && !(isStale && HasNews(node, payer))
                ? state
                : Render(node, payer);
        }
    }

    private bool HasNews(FactNode part, Scope payer)
    {
        foreach (var (input, seen) in part.Inputs)
        {
            if (Refresh(input, payer).Version != seen)
            {
                return true;
            }
        }

        return false;
    }

    private FactState Render(FactNode part, Scope payer)
    {
        var (fact, before) = (part.Fact!, part.State ?? Nothing); // A part is a fact.
        var inputs = new Dictionary<FactNode, FactState>();
        var owned = part.IsProxy ? new HashSet<(string, FactNode?)>() : null;
        FactState after;
        try
        {
            after = Snapshot.Render(
                fact,
                part.RoomScale < 1 ? site with { RoomScale = part.RoomScale } : site,
                Find,
                before
            );
        }
        catch (Exception unexpected) when (unexpected is not InvariantException)
        {
            // The boundary of a part: what one service has written must not end the streams of others.
            LogBug(logger, fact.Subject, unexpected);
            after = before.Failed(fact, "unexpected exception; see the agent's log");
        }

        after = part.State is not null && after.IsSameAs(before, fact) ? before : after;
        var (seen, sources, at) = (new KeyValuePair<FactNode, long>[inputs.Count], new Footprint?[inputs.Count], 0);
        foreach (var (input, state) in inputs)
        {
            seen[at] = new(input, state.Version);
            sources[at++] = state.Footprint;
        }

        after.Footprint ??= after.Value is { } value ? new(after.OwnBytes + fact.SharedBytesOf(value), sources) : null;
        SetOwnedInputs(part, owned);
        Replace(part, after, seen);
        return after;

        FactState Find(Fact read, string? owner)
        {
            // A large proxy renders for seconds, and its answers would go on arriving meanwhile. A shared scope is never overrun.
            if (part.Scope.Overrun.IsCancellationRequested)
            {
                throw new RenderException("its token has more than its share of the memory");
            }

            var standIn = owned is null || owner is null ? null : StandInFor(part, owner);
            var input = standIn is null ? Link(part, read, payer) : null;
            if (owner is not null)
            {
                owned?.Add((owner, input));
            }

            if (input is null)
            {
                return standIn!; // It has one of the two.
            }

            if (!inputs.TryGetValue(input, out var state))
            {
                inputs[input] = state = Refresh(input, payer);
            }

            return state;
        }
    }

    private FactNode Link(FactNode reader, Fact fact, Scope payer)
    {
        Invariant.Check(
            !reader.IsShared || fact.IsCommon || (fact.IsRemote && reader.Fact is { IsRemote: true }),
            "a shared part reads only facts that all its tokens share"
        );
        var scope = fact switch
        {
            { IsCommon: true } => reader.Scope.Common ?? reader.Scope,
            { IsRemote: true } => reader.Scope.Remote ?? reader.Scope,
            _ => reader.Scope,
        };
        FactNode? node;
        lock (_gate)
        {
            if (scope.Nodes.TryGetValue(fact, out node))
            {
                node.Readers.Add(reader);
                return node;
            }

            scope.Nodes[fact] = node = NewNode(fact, scope, payer);
            node.Readers.Add(reader);
            _memory.Count(node, fact is IQuery ? QueryBytes : PartBytes);
        }

        if (node.Ended is { } ended)
        {
            _queries.Begin(stopping => FollowAsync(node, ended.Token, stopping));
        }

        return node;
    }

    private static FactNode NewNode(Fact fact, Scope scope, Scope payer) =>
        fact is IQuery
            ? new FactNode(fact, scope, payer)
            {
                State = new FactState
                {
                    IsWaiting = true,
                    Notes = [FactState.Shorten($"{fact.Subject}: no answer yet")],
                },
                Ended = new CancellationTokenSource(),
            }
            : new FactNode(fact, scope, payer);

    private async Task FollowAsync(FactNode query, CancellationToken released, CancellationToken stopping)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(released, stopping);
        try
        {
            // The loop that starts all queries must not wait for the first answer of this one.
            await Task.Yield();
            ended.Token.ThrowIfCancellationRequested();
            await follow(this, query, ended.Token);
        }
        catch (OperationCanceledException) when (ended.IsCancellationRequested)
        {
            // No part reads it any more, or the agent stops.
        }
    }

    private void Replace(FactNode reader, FactState state, KeyValuePair<FactNode, long>[] inputs)
    {
        var dropped = reader.Inputs.Select(static it => it.Key).Except(inputs.Select(static it => it.Key)).ToList();
        var ended = new List<CancellationTokenSource>();
        lock (_gate)
        {
            if (reader.Fact is not null && !ReferenceEquals(reader.State, state))
            {
                state.Version = ++_version;
                _replaced.Add(reader.Held == state.Footprint ? null : reader.Held);
            }

            (reader.State, reader.Inputs, reader.Held) = (state, inputs, state.Footprint);

            // With what it shares with an answer: it keeps its own copy when an equal one replaces that.
            _memory.Count(reader, PartBytes + (state.Footprint?.Bytes ?? state.OwnBytes));
            dropped.ForEach(input => UnlinkLocked(reader, input, ended));
        }

        ended.ForEach(static query => query.Cancel());
    }

    private void UnlinkLocked(FactNode reader, FactNode node, List<CancellationTokenSource> ended)
    {
        if (!node.Readers.Remove(reader) || node.Readers.Count > 0)
        {
            return;
        }

        node.Scope.Nodes.Remove(node.Fact!); // Only facts are read.
        _memory.Count(node, 0);
        _replaced.Add(node.Held);
        if (node.Ended is { } query)
        {
            ended.Add(query);
        }

        foreach (var (input, _) in node.Inputs)
        {
            UnlinkLocked(node, input, ended);
        }
    }

    private static void MarkReadersLocked(FactNode node, List<Action> woken)
    {
        foreach (var reader in node.Readers)
        {
            if (!reader.IsStale)
            {
                reader.IsStale = true;
                if (reader.Wake is { } wake)
                {
                    woken.Add(wake);
                }

                MarkReadersLocked(reader, woken);
            }
        }
    }

    /// <summary>Lets later leases of the token begin with a new scope. False if they do already.</summary>
    private bool ForgetLocked(Scope scope) =>
        _scopes.GetValueOrDefault(scope.Token) == scope && _scopes.Remove(scope.Token);

    [LoggerMessage(
        EventId = 16001,
        Level = LogLevel.Error,
        Message = "Unexpected exception in the configuration of a proxy; this is a bug, please report it: part={Part}"
    )]
    private static partial void LogBug(ILogger logger, string part, Exception unexpected);
}
