using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Foundation;
using Praetor.Foundation.Loops;

namespace Praetor.Xds.Graph;

/// <summary>Runs the query of a node, and publishes each new state in the graph, until it is cancelled.</summary>
internal delegate Task FollowQuery(RenderGraph graph, GraphNode node, CancellationToken cancellationToken);

/// <summary>
/// The graph of memoized computations from which the configuration of all proxies of this agent is rendered. It holds
/// each node once for each scope, and records which nodes read which. Thread-safe. See docs/internals/xds.md for an
/// example.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>
/// A new query result marks all nodes that depend on it as stale, and wakes their streams. Nothing is rendered yet.
/// </item>
/// <item>
/// Each stream refreshes its own node, on its own thread. A stale node is rendered again only if one of its inputs
/// really differs.
/// </item>
/// <item>A node that has no reader any more is removed, and its query is cancelled.</item>
/// </list>
/// </remarks>
/// <param name="agentSettings">The settings of the agent that serves the proxies.</param>
/// <param name="follow">Runs each query for as long as the query has a reader.</param>
/// <param name="logger">Receives the unexpected exceptions of renderings.</param>
internal sealed partial class RenderGraph(AgentSettings agentSettings, FollowQuery follow, ILogger logger)
{
    private static readonly NodeState Nothing = new();

    private readonly ChildTasks _queries = new(logger);

    // Guards the fields below, the scopes and the nodes. It is not held while a node is rendered.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Scope> _scopes = new(StringComparer.Ordinal);
    private readonly SharedScopes _shared = new();
    private long _version;

    /// <inheritdoc cref="SharedScopes.NextQueryScope"/>
    public Task NextQueryScope => _shared.NextQueryScope;

    /// <summary>Runs the queries until the token is cancelled.</summary>
    public Task RunAsync(CancellationToken stopping) => _queries.RunAsync(stopping);

    /// <summary>Keeps a node up to date until the returned lease is disposed.</summary>
    /// <param name="key">The node that the caller needs.</param>
    /// <param name="token">The secret of the ACL token for the queries.</param>
    /// <param name="permissions">
    /// The token's current permissions. The caller must dispose the lease when they change.
    /// </param>
    /// <param name="wake">
    /// Called on any thread when <see cref="NodeLease.Read"/> may return a new state. It must not block.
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
    /// Returns the scope whose ACL token a query uses. A shared query prefers the token that needed it first, because
    /// servers queue requests by token. If that token is gone or was denied, the query uses a token that was not
    /// denied. If all tokens were denied, each attempt uses the next token.
    /// </summary>
    public Scope? ChooseQueryScope(GraphNode query, int attempt)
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

    /// <summary>
    /// Replaces a query's state with <c>after</c>, if the state is still <c>before</c> and the two states differ.
    /// </summary>
    /// <returns>How many streams were woken.</returns>
    public int Publish(GraphNode query, NodeState before, NodeState after)
    {
        if (after.IsSameAs(before, query.Key!)) // Only a top node has no key.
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

    /// <summary>
    /// Brings a node up to date. It clears the stale flag first, so that a concurrent change sets the flag again.
    /// </summary>
    private NodeState Refresh(GraphNode node, Scope requester)
    {
        if (node.Key is not IDerived)
        {
            return node.State!; // A query has a state from its start.
        }

        // Locks are taken from a reader down to its inputs, and no node reads itself, so they cannot deadlock.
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
        var (key, before) = (node.Key!, node.State ?? Nothing); // Only a top node has no key.
        var inputs = new Dictionary<GraphNode, NodeState>();
        NodeState after;
        try
        {
            after = RenderContext.Render(key, agentSettings, Find, before);
        }
        catch (Exception unexpected) when (unexpected is not InvariantException)
        {
            // The exception stops at this node, because the configuration of one service must not close the streams of
            // other services.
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
            "a shared node reads only nodes that all its tokens share"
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
                    Notes = [NodeState.Shorten($"{key.Subject}: no response yet")],
                },
                Ended = new CancellationTokenSource(),
            }
            : new GraphNode(key, scope, requester);

    private async Task FollowAsync(GraphNode query, CancellationToken released, CancellationToken stopping)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(released, stopping);
        try
        {
            // The loop that starts all queries must not wait for the first result of this query.
            await Task.Yield();
            ended.Token.ThrowIfCancellationRequested();
            await follow(this, query, ended.Token);
        }
        catch (OperationCanceledException) when (ended.IsCancellationRequested)
        {
            // The query has no reader any more, or the agent is stopping.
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

        node.Scope.Nodes.Remove(node.Key!); // A top node has no readers.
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
        LogLevel.Error,
        "Unexpected exception in the configuration of a proxy; this is a bug, please report it: part={Part}"
    )]
    private static partial void LogBug(ILogger logger, string part, Exception unexpected);
}
