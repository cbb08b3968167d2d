using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Foundation;
using Praetor.Foundation.Loops;

namespace Praetor.Xds.Graph;

/// <summary>Follows a query for a node until the token is cancelled, and publishes its states in the graph.</summary>
internal delegate Task FollowQuery(RenderGraph graph, GraphNode node, CancellationToken cancellationToken);

/// <summary>
/// The facts that the proxies of this agent need, each once, with who reads what. From any thread.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>A new answer marks all that depends on it as stale, and wakes those streams. Nothing else is touched.</item>
/// <item>
/// A stream brings its own fact up to date, on its own thread. A stale part is rendered only if something that it read
/// differs.
/// </item>
/// <item>A fact that is no longer read is dropped, and its query ends.</item>
/// </list>
/// </remarks>
/// <param name="agentSettings">The agent.</param>
/// <param name="follow">Asks the queries.</param>
/// <param name="logger">For bugs.</param>
internal sealed partial class RenderGraph(AgentSettings agentSettings, FollowQuery follow, ILogger logger)
{
    private static readonly NodeState Nothing = new();

    private readonly ChildTasks _queries = new(logger);

    // Guards the fields below, the scopes, and the nodes but for the rendering of a part.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Scope> _scopes = new(StringComparer.Ordinal);
    private readonly SharedScopes _shared = new();
    private long _version;

    /// <inheritdoc cref="SharedScopes.NextQueryScope"/>
    public Task NextQueryScope => _shared.NextQueryScope;

    /// <summary>Runs the queries until stopping.</summary>
    public Task RunAsync(CancellationToken stopping) => _queries.RunAsync(stopping);

    /// <summary>Follows a fact until the result is disposed.</summary>
    /// <param name="key">What is needed.</param>
    /// <param name="token">The secret to ask with.</param>
    /// <param name="permissions">Its present rights. The caller disposes the lease when they change.</param>
    /// <param name="wake">
    /// Called, on any thread, when <see cref="NodeLease.Read"/> may give something new. Must not wait.
    /// </param>
    public NodeLease Follow(NodeKey key, string token, Authorizer permissions, Action wake)
    {
        GraphNode top;
        lock (_gate)
        {
            if (!_scopes.TryGetValue(token, out var scope) || !scope.Permissions.HasSameRules(permissions))
            {
                _scopes[token] = scope = _shared.NewScope(token, permissions);
            }

            if (scope.Leases++ == 0)
            {
                _shared.Add(scope);
            }

            top = new GraphNode(null, scope, scope) { Wake = wake };
        }

        top.Inputs = [new(Link(top, key, top.Scope), 0)];
        return new NodeLease(this, top);
    }

    /// <summary>
    /// The scope whose token a query is sent with. A shared query uses the token that needed it first, because servers
    /// queue requests by token. If that token is gone or was denied, the query uses a token that was not denied, or
    /// else another token at each attempt.
    /// </summary>
    public Scope? QueryScopeOf(GraphNode query, int attempt)
    {
        lock (_gate)
        {
            if (query.Scope.QueryScopes is not { } queryScopes)
            {
                return query.Scope;
            }

            if (query.Requester is { Leases: > 0, IsDenied: false })
            {
                return query.Requester;
            }

            if (queryScopes.Count == 0)
            {
                return null;
            }

            return queryScopes.Find(static it => !it.IsDenied) ?? queryScopes[attempt % queryScopes.Count];
        }
    }

    /// <summary>Replaces the state of a query, if it still has the expected one and the new one differs.</summary>
    /// <returns>How many streams were woken.</returns>
    public int Publish(GraphNode query, NodeState before, NodeState after)
    {
        if (after.IsSameAs(before, query.Key!)) // A query is a fact.
        {
            return 0;
        }

        var woken = new List<Action>();
        lock (_gate)
        {
            if (ReferenceEquals(query.State, before))
            {
                after.Version = ++_version;
                query.State = after;
                MarkReadersLocked(query, woken);
            }
        }

        woken.ForEach(static wake => wake());
        return woken.Count;
    }

    internal NodeState Read(GraphNode top)
    {
        lock (_gate)
        {
            top.IsStale = false;
        }

        return Refresh(top.Inputs[0].Key, top.Scope);
    }

    internal void Release(GraphNode top)
    {
        Replace(top, Nothing, []);
        lock (_gate)
        {
            if (--top.Scope.Leases == 0)
            {
                SharedScopes.Remove(top.Scope);

                // The token has a newer scope if its permissions have changed.
                if (_scopes.GetValueOrDefault(top.Scope.Token) == top.Scope)
                {
                    _scopes.Remove(top.Scope.Token);
                }
            }
        }
    }

    /// <summary>The mark is cleared first: a change that comes meanwhile sets it again.</summary>
    private NodeState Refresh(GraphNode node, Scope requester)
    {
        if (node.Key is not IDerived)
        {
            return node.State!; // A query has one from its start.
        }

        // Locks are taken from readers down to what they read, and no fact reads itself.
        lock (node.Rendering)
        {
            bool isStale;
            lock (_gate)
            {
                (isStale, node.IsStale) = (node.IsStale, false);
            }

            return node.State is { } state && !(isStale && HasChangedInput(node, requester))
                ? state
                : Render(node, requester);
        }
    }

    private bool HasChangedInput(GraphNode node, Scope requester)
    {
        foreach (var (input, seen) in node.Inputs)
        {
            if (Refresh(input, requester).Version != seen)
            {
                return true;
            }
        }

        return false;
    }

    private NodeState Render(GraphNode node, Scope requester)
    {
        var (key, before) = (node.Key!, node.State ?? Nothing); // A part is a fact.
        var inputs = new Dictionary<GraphNode, NodeState>();
        NodeState after;
        try
        {
            after = RenderContext.Render(key, agentSettings, Find, before);
        }
        catch (Exception unexpected) when (unexpected is not InvariantException)
        {
            // The boundary of a part: what one service has written must not end the streams of others.
            LogBug(logger, key.Subject, unexpected);
            after = before.Failed(key, "unexpected exception; see the agent's log");
        }

        after = node.State is not null && after.IsSameAs(before, key) ? before : after;
        Replace(node, after, [.. inputs.Select(static it => KeyValuePair.Create(it.Key, it.Value.Version))]);
        return after;

        NodeState Find(NodeKey read)
        {
            var input = Link(node, read, requester);
            if (!inputs.TryGetValue(input, out var state))
            {
                inputs[input] = state = Refresh(input, requester);
            }

            return state;
        }
    }

    private GraphNode Link(GraphNode reader, NodeKey key, Scope requester)
    {
        Invariant.Check(
            !reader.IsShared || key.IsCommon || (key.IsRemote && reader.Key is { IsRemote: true }),
            "a shared part reads only facts that all its tokens share"
        );
        var scope = key switch
        {
            { IsCommon: true } => reader.Scope.Common ?? reader.Scope,
            { IsRemote: true } => reader.Scope.Remote ?? reader.Scope,
            _ => reader.Scope,
        };
        GraphNode? node;
        lock (_gate)
        {
            if (scope.Nodes.TryGetValue(key, out node))
            {
                node.Readers.Add(reader);
                return node;
            }

            scope.Nodes[key] = node = NewNode(key, scope, requester);
            node.Readers.Add(reader);
        }

        if (node.Ended is { } ended)
        {
            _queries.Begin(stopping => FollowAsync(node, ended.Token, stopping));
        }

        return node;
    }

    private static GraphNode NewNode(NodeKey key, Scope scope, Scope requester) =>
        key is not IDerived
            ? new GraphNode(key, scope, requester)
            {
                State = new NodeState
                {
                    IsWaiting = true,
                    Notes = [NodeState.Shorten($"{key.Subject}: no answer yet")],
                },
                Ended = new CancellationTokenSource(),
            }
            : new GraphNode(key, scope, requester);

    private async Task FollowAsync(GraphNode query, CancellationToken released, CancellationToken stopping)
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

    private void Replace(GraphNode reader, NodeState state, KeyValuePair<GraphNode, long>[] inputs)
    {
        var dropped = reader.Inputs.Select(static it => it.Key).Except(inputs.Select(static it => it.Key)).ToList();
        var ended = new List<CancellationTokenSource>();
        lock (_gate)
        {
            if (reader.Key is not null && !ReferenceEquals(reader.State, state))
            {
                state.Version = ++_version;
            }

            (reader.State, reader.Inputs) = (state, inputs);
            dropped.ForEach(input => UnlinkLocked(reader, input, ended));
        }

        ended.ForEach(static query => query.Cancel());
    }

    private static void UnlinkLocked(GraphNode reader, GraphNode node, List<CancellationTokenSource> ended)
    {
        if (!node.Readers.Remove(reader) || node.Readers.Count > 0)
        {
            return;
        }

        node.Scope.Nodes.Remove(node.Key!); // Only facts are read.
        if (node.Ended is { } query)
        {
            ended.Add(query);
        }

        foreach (var (input, _) in node.Inputs)
        {
            UnlinkLocked(node, input, ended);
        }
    }

    private static void MarkReadersLocked(GraphNode node, List<Action> woken)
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

    [LoggerMessage(
        EventId = 16001,
        Level = LogLevel.Error,
        Message = "Unexpected exception in the configuration of a proxy; this is a bug, please report it: part={Part}"
    )]
    private static partial void LogBug(ILogger logger, string part, Exception unexpected);
}
