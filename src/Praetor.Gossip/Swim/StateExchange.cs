using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Swim;

/// <summary>
/// Implements the parts of the protocol that use streams. A push/pull joins a pool, and periodic push/pulls with a
/// random node repair what gossip missed. Pings over streams probe nodes that do not respond to packets.
/// </summary>
internal sealed class StateExchange
{
    /// <summary>
    /// memberlist's limit of push/pulls at once. Above it a join is rejected, and a periodic push/pull is skipped.
    /// </summary>
    private const int UnderWayMax = 128;

    private readonly SwimCore _core;
    private readonly Dictionary<long, OpenExchange> _exchanges = [];
    private long _lastStream;
    private bool _hasTriedToJoin;
    private bool _hasJoined;

    public StateExchange(SwimCore core)
    {
        _core = core;
        var interval = core.Profile.PushPullInterval;
        NextDeadline = interval > TimeSpan.Zero ? core.Now + interval * core.Random.NextDouble() : TimeSpan.MaxValue;
    }

    public TimeSpan NextDeadline { get; private set; }

    /// <summary>Whether this node has begun at least one join, and none has succeeded so far.</summary>
    public bool AwaitsFirstJoin => _hasTriedToJoin && !_hasJoined;

    public void Tick()
    {
        if (_core.Now < NextDeadline)
        {
            return;
        }

        NextDeadline = _core.Now + SwimFormulas.PushPullInterval(_core.Profile.PushPullInterval, _core.Table.Count);
        var picked = _core.Table.Pick(1, node => !_core.IsSelf(node) && node.State == NodeState.Alive);
        if (picked is [var node] && !_core.IsLeaving && _exchanges.Count < UnderWayMax)
        {
            Open(new OpenExchange(node.Address, node.Name, Join: null, IsPing: false), LocalState(isJoin: false));
        }
    }

    public void Join(SwimInput.Join join)
    {
        if (_core.IsLeaving || _exchanges.Count >= UnderWayMax)
        {
            _core.Effects.Joins.Add(
                new JoinEnd(join.Request, _core.IsLeaving ? "this node is leaving" : "too many joins under way")
            );
            return;
        }

        _hasTriedToJoin = true;
        Open(new OpenExchange(join.Address, join.Node, join.Request, IsPing: false), LocalState(isJoin: true));
    }

    public void Ping(SwimNode node, uint sequence, TimeSpan timeout, bool checksMove)
    {
        if (_exchanges.Count < UnderWayMax)
        {
            Open(
                new OpenExchange(node.Address, node.Name, Join: null, IsPing: true) { ChecksMove = checksMove },
                SwimMessageCodec.Encode(new SwimMessage.Ping(sequence, node.Name)),
                timeout
            );
        }
    }

    public void Receive(SwimInput.StreamRequested request)
    {
        switch (request.Message)
        {
            case SwimMessage.Ping ping when ping.Node.Length == 0 || ping.Node == _core.Options.Name:
                var ack = new SwimMessage.Ack(ping.Sequence, Payload: null);
                _core.Effects.Responses.Add(new StreamResponse(request.Ticket, SwimMessageCodec.Encode(ack)));
                break;
            case SwimMessage.User user:
                _core.Application.Receive(user.Payload);
                break;
            case SwimMessage.PushPull theirs:
                // The response is built before the merge, so that it has this node's state and not an echo of theirs.
                _core.Effects.Responses.Add(new StreamResponse(request.Ticket, LocalState(theirs.IsJoin)));
                if (Merge(theirs) is { } rejection)
                {
                    _core.Effects.Notices.Add(new SwimNotice(SwimNoticeKind.MergeRejected, "", rejection));
                }

                break;
        }
    }

    public void Receive(SwimInput.StreamResponseReceived response)
    {
        if (!_exchanges.Remove(response.Stream, out var exchange))
        {
            return;
        }

        switch (response.Message)
        {
            case SwimMessage.Ack ack when exchange.IsPing:
                _core.Acknowledged(ack, isOverStream: true);
                break;
            case SwimMessage.PushPull theirs when !exchange.IsPing:
                End(exchange, Merge(theirs with { IsJoin = exchange.Join is not null }));
                break;
            case SwimMessage.Error error:
                End(exchange, $"remote error: {error.Text}");
                break;
            default:
                End(exchange, "the response does not match the request");
                break;
        }
    }

    public void Receive(SwimInput.StreamFailed failure)
    {
        if (_exchanges.Remove(failure.Stream, out var exchange))
        {
            End(exchange, failure.Reason);
            if (exchange.ChecksMove && failure.IsDialFailure)
            {
                _core.Claims.CompleteMove(exchange.Node, exchange.To);
            }
        }
    }

    private void Open(OpenExchange exchange, byte[] message, TimeSpan? timeout = null)
    {
        var stream = ++_lastStream;
        _exchanges.Add(stream, exchange);
        _core.Effects.Streams.Add(
            new StreamOpen(stream, exchange.To, message, timeout ?? _core.Profile.StreamTimeout)
            {
                Node = exchange.Node,
            }
        );
    }

    private void End(OpenExchange exchange, string? error)
    {
        if (exchange.Join is { } request)
        {
            _hasJoined |= error is null;
            _core.Effects.Joins.Add(new JoinEnd(request, error));
        }
        else if (error is not null && !exchange.IsPing)
        {
            _core.Effects.Notices.Add(new SwimNotice(SwimNoticeKind.MergeRejected, "", error));
        }
    }

    private byte[] LocalState(bool isJoin)
    {
        var nodes = new List<PushPullNode>(_core.Table.Count);
        foreach (var node in _core.Table.Nodes)
        {
            nodes.Add(
                new PushPullNode(node.Name, node.Address, node.Incarnation, node.State)
                {
                    Meta = node.Meta,
                    Versions = node.Versions,
                }
            );
        }

        return SwimMessageCodec.Encode(new SwimMessage.PushPull(isJoin, nodes, _core.Application.LocalState(isJoin)));
    }

    /// <summary>Merges another node's state. Returns the reason if it is rejected, otherwise null.</summary>
    private string? Merge(SwimMessage.PushPull theirs)
    {
        if (VersionCheck.Validate(_core.Table.Nodes, theirs.Nodes) is { } incompatible)
        {
            return incompatible;
        }

        if (theirs.IsJoin && _core.Application.ValidateMerge([.. theirs.Nodes.Select(ToMember)]) is { } rejection)
        {
            return rejection;
        }

        foreach (var node in theirs.Nodes)
        {
            Take(node);
        }

        if (theirs.UserState.Length > 0)
        {
            _core.Application.MergeState(theirs.UserState, theirs.IsJoin);
        }

        return null;
    }

    private void Take(PushPullNode node)
    {
        switch (node.State)
        {
            case NodeState.Alive:
                _core.Claims.Alive(
                    new SwimMessage.Alive(node.Incarnation, node.Name, node.Address)
                    {
                        Meta = node.Meta,
                        Versions = node.Versions,
                    }
                );
                break;
            case NodeState.Left:
                _core.Claims.Dead(new SwimMessage.Dead(node.Incarnation, node.Name, node.Name));
                break;
            default:
                // A dead claim in a push/pull only starts a suspicion here, so that the node can still refute it.
                _core.Claims.Suspect(new SwimMessage.Suspect(node.Incarnation, node.Name, _core.Options.Name));
                break;
        }
    }

    private static SwimMember ToMember(PushPullNode node) =>
        new(node.Name, node.Address.Plain(), node.State)
        {
            Meta = node.Meta,
            Versions = node.Versions ?? ProtocolVersions.Bare,
        };

    private readonly record struct OpenExchange(GossipAddress To, string Node, long? Join, bool IsPing)
    {
        public bool ChecksMove { get; init; }
    }
}
