using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Serf;

/// <summary>
/// Queries to all or some members. A query spreads by gossip; acknowledgements and responses are sent directly to its
/// sender, and also relayed by other members if it requests that.
/// </summary>
internal sealed class Queries(SerfCore core, BroadcastQueue queue)
{
    /// <summary>How many queries of this member may run at once; more are rejected.</summary>
    private const int UnderWayMax = 1024;

    /// <summary>The default timeout in gossip intervals, times the digits of the pool's size.</summary>
    private const int TimeoutMultiplier = 16;

    private readonly RecentRing<uint> _recent = new(static _ => sizeof(uint));
    private readonly SortedDictionary<(ulong Time, uint Id), Pending> _pending = [];
    private ulong _earliest;

    /// <summary>The Lamport clock that orders queries.</summary>
    public LamportClock Clock { get; } = new();

    /// <summary>When the next query of this member times out.</summary>
    public TimeSpan NextDeadline => _pending.Count == 0 ? TimeSpan.MaxValue : _pending.Values.Min(it => it.EndsAt);

    /// <summary>How many queries are waiting to be rebroadcast.</summary>
    public int Waiting => queue.Count;

    /// <summary>How many queries were dropped because too many waited.</summary>
    public long Dropped => queue.Dropped;

    /// <summary>Ignores queries from before that time.</summary>
    public void Ignore(ulong before) => _earliest = Math.Max(_earliest, before);

    /// <summary>Serf's default: long enough for gossip to reach all members.</summary>
    public TimeSpan DefaultTimeout() =>
        core.Options.Profile.GossipInterval * (TimeoutMultiplier * Math.Ceiling(Math.Log10(core.Members.Count + 1)));

    /// <summary>
    /// Sends a query. Returns an error text if the query is too large or too many queries are running, otherwise null.
    /// </summary>
    /// <param name="request">The query to send.</param>
    public string? StartQuery(SerfInput.StartQuery request)
    {
        if (_pending.Count >= UnderWayMax)
        {
            return $"more than {UnderWayMax} queries under way";
        }

        var timeout = request.Timeout ?? DefaultTimeout();
        var query = new SerfMessage.Query(Clock.Time, (uint)core.Random.NextInt64(1L << 32), request.Name)
        {
            ReplyTo = core.Options.Address,
            SourceNode = core.Options.Name,
            Filters = request.Filters,
            Flags = request.WantsAcks ? QueryFlags.Ack : QueryFlags.None,
            RelayFactor = request.RelayFactor,
            Timeout = timeout.Ticks * TimeSpan.NanosecondsPerTick,
            Payload = request.Payload,
        };
        var encoded = SerfCodec.Encode(query);
        if (encoded.Length > core.Options.QueryBytesMax)
        {
            return $"query exceeds limit of {core.Options.QueryBytesMax} bytes";
        }

        Clock.Next();
        _pending.Add((query.Time, query.Id), new Pending(request.Request, core.Now + timeout));
        Take(query);
        queue.Add(null, encoded);
        return null;
    }

    /// <summary>A query arrived by gossip. It is rebroadcast if it is new.</summary>
    public void Receive(SerfMessage.Query query, ReadOnlyMemory<byte> encoded)
    {
        if (Take(query) && !query.Flags.HasFlag(QueryFlags.NoBroadcast))
        {
            queue.Add(null, encoded);
        }
    }

    /// <summary>Handles a response or an ack for a query that this member sent.</summary>
    public void Receive(SerfMessage.QueryResponse response)
    {
        if (!_pending.TryGetValue((response.Time, response.Id), out var pending))
        {
            return;
        }

        // Relayed responses arrive several times. Limiting the number of senders by the size of the pool bounds what a
        // hostile peer can add.
        var isAck = response.Flags.HasFlag(QueryFlags.Ack);
        var heard = isAck ? pending.Acks : pending.Responses;
        if (heard.Count > core.Members.Count || !heard.Add(response.From))
        {
            return;
        }

        core.Effects.Events.Add(
            isAck
                ? new SerfEvent.Acknowledged(pending.Request, response.From)
                : new SerfEvent.ResponseReceived(pending.Request, response.From, response.Payload)
        );
    }

    /// <summary>Responds to a query. Returns Serf's error text, or null.</summary>
    public string? Respond(QueryTicket ticket, byte[]? payload)
    {
        if (core.Now > ticket.EndsAt)
        {
            return "response is past the deadline";
        }

        var response = new SerfMessage.QueryResponse(ticket.Time, ticket.Id, core.Options.Name) { Payload = payload };
        var encoded = SerfCodec.Encode(response);
        if (encoded.Length > core.Options.QueryResponseBytesMax)
        {
            return $"response exceeds limit of {core.Options.QueryResponseBytesMax} bytes";
        }

        Send(ticket, encoded);
        return null;
    }

    /// <summary>Ends queries that have timed out.</summary>
    public void Tick()
    {
        if (core.Now < NextDeadline)
        {
            return;
        }

        foreach (var (key, pending) in _pending.Where(it => core.Now >= it.Value.EndsAt).ToArray())
        {
            _pending.Remove(key);
            core.Effects.Events.Add(new SerfEvent.QueryEnded(pending.Request));
        }
    }

    private bool Take(SerfMessage.Query query)
    {
        Clock.Witness(query.Time);
        if (query.Time < _earliest || !_recent.TryAdd(query.Time, Clock.Time, query.Id, static (a, b) => a == b))
        {
            return false;
        }

        var tags = core.Members.Find(core.Options.Name)?.Tags ?? core.Options.Tags;
        if (!QueryFilter.AllFit(query.Filters ?? [], core.Options.Name, tags))
        {
            return true;
        }

        // A timeout from the wire may not fit a TimeSpan; nothing in this process waits for it.
        var timeout = TimeSpan.FromTicks(
            Math.Clamp(query.Timeout / TimeSpan.NanosecondsPerTick, 0, TimeSpan.TicksPerDay)
        );
        var ticket = new QueryTicket(query.Time, query.Id, query.Name, query.ReplyTo, query.SourceNode)
        {
            RelayFactor = query.RelayFactor,
            EndsAt = core.Now + timeout,
        };
        if (query.Flags.HasFlag(QueryFlags.Ack))
        {
            var ack = new SerfMessage.QueryResponse(query.Time, query.Id, core.Options.Name) { Flags = QueryFlags.Ack };
            Send(ticket, SerfCodec.Encode(ack));
        }

        if (!core.Internal.TryRespond(ticket, query.Payload))
        {
            core.Effects.Events.Add(new SerfEvent.QueryReceived(ticket, query.Payload));
        }

        return true;
    }

    private void Send(QueryTicket ticket, byte[] response)
    {
        core.Send(ticket.ReplyTo, ticket.SourceNode, response);
        if (ticket.RelayFactor == 0 || core.Members.Count < ticket.RelayFactor + 1)
        {
            return;
        }

        var relay = SerfCodec.Encode(new SerfMessage.Relay(ticket.ReplyTo, ticket.SourceNode, response));
        if (relay.Length > core.Options.QueryResponseBytesMax)
        {
            return;
        }

        var helpers = core.Swim.Table.Pick(
            ticket.RelayFactor,
            node =>
                node.State == NodeState.Alive
                && node.Name != core.Options.Name
                && node.Name != ticket.SourceNode
                && node.Versions.DelegateMax >= 5
        );
        foreach (var helper in helpers)
        {
            core.Send(helper.Address, helper.Name, relay);
        }
    }

    private sealed class Pending(long request, TimeSpan endsAt)
    {
        public long Request { get; } = request;

        public TimeSpan EndsAt { get; } = endsAt;

        public HashSet<string> Acks { get; } = new(StringComparer.Ordinal);

        public HashSet<string> Responses { get; } = new(StringComparer.Ordinal);
    }
}
