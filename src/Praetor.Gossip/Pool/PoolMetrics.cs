using System.Diagnostics.Metrics;
using Praetor.Foundation.Diagnostics;
using Praetor.Gossip.Serf;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Pool;

/// <summary>The metrics of a pool. Any thread may record them.</summary>
internal sealed class PoolMetrics : IDisposable
{
    // Operators choose event names, so their number is unbounded. Events with further names count only towards the
    // total.
    private const int EventNamesMax = 100;

    private readonly Meter _meter;
    private readonly TimeProvider _time;

    // The label that names the pool. Consul calls it "network".
    private readonly KeyValuePair<string, object?> _network;
    private readonly Counter<long> _bytesReceived;
    private readonly Counter<long> _bytesSent;
    private readonly Counter<long> _alive;
    private readonly Counter<long> _suspect;
    private readonly Counter<long> _dead;
    private readonly Counter<long> _streamsAccepted;
    private readonly Counter<long> _streamsOpened;
    private readonly Counter<long> _packetsDropped;
    private readonly Counter<long> _rejected;
    private readonly Counter<long> _streamsRejected;
    private readonly Counter<long> _packetsRejected;
    private readonly Counter<long> _events;
    private readonly Counter<long> _eventsDropped;
    private readonly Counter<double> _busy;
    private readonly Histogram<double> _rounds;
    private readonly Histogram<double> _snapshotWrites;
    private readonly Histogram<double> _compactions;

    // Only the pool's loop uses them.
    private readonly SortedList<MemberChange, Counter<long>> _memberChanges;
    private readonly Counter<long> _userEvents;
    private readonly Counter<long> _queries;
    private readonly Dictionary<string, Counter<long>> _userEventsByName = new(StringComparer.Ordinal);

    /// <param name="pool">The pool's name, which is on every measurement.</param>
    /// <param name="meters">Null: the pool creates its own meter.</param>
    /// <param name="time">For durations.</param>
    public PoolMetrics(string pool, IMeterFactory? meters, TimeProvider time)
    {
        const string Name = "praetor.gossip";
        (_meter, _time) = (meters?.Create(Name) ?? new Meter(Name), time);
        _network = KeyValuePair.Create<string, object?>("network", pool);
        _bytesReceived = Count("memberlist.udp.received", "By", "Bytes received in gossip packets");
        _bytesSent = Count("memberlist.udp.sent", "By", "Bytes sent in gossip packets");
        _alive = Count("memberlist.msg.alive", "{message}", "Gossip messages in packets that report a member as alive");
        _suspect = Count(
            "memberlist.msg.suspect",
            "{message}",
            "Gossip messages in packets that report a member as suspect"
        );
        _dead = Count(
            "memberlist.msg.dead",
            "{message}",
            "Gossip messages in packets that report a member as failed or left"
        );
        _streamsAccepted = Count(
            "memberlist.tcp.accept",
            "{stream}",
            "Gossip TCP connections that other members opened"
        );
        _streamsOpened = Count("memberlist.tcp.connect", "{stream}", "Gossip TCP connections that this member opened");
        _packetsDropped = Count(
            "praetor.gossip.packet.dropped",
            "{packet}",
            "Incoming gossip packets that were dropped because too many were waiting to be processed"
        );
        _rejected = Count(
            "praetor.gossip.rejected",
            "{message}",
            "Gossip packets and TCP connections that were rejected, by reason"
        );
        _streamsRejected = Count(
            "praetor.gossip.stream.rejected",
            "{stream}",
            "Gossip TCP connections that were closed because too many were open or their source network is not allowed"
        );
        _packetsRejected = Count(
            "praetor.gossip.packet.rejected",
            "{packet}",
            "Gossip packets that were dropped because their source network is not allowed"
        );
        _events = Count("praetor.gossip.events", "{event}", "Gossip events that were delivered to the agent");
        _eventsDropped = Count(
            "praetor.gossip.events.dropped",
            "{event}",
            "Events that were dropped because the agent's queue was full"
        );
        _busy = _meter.CreateCounter<double>(
            "praetor.gossip.busy",
            "s",
            "How long the gossip loop was busy. The rate of this metric is the loop's utilization"
        );
        _rounds = Duration("memberlist.gossip", "How long a round of probes and gossip took");
        _snapshotWrites = Duration(
            "serf.snapshot.appendLine",
            "How long it took to append lines to the gossip snapshot"
        );
        _memberChanges = new SortedList<MemberChange, Counter<long>>
        {
            [MemberChange.Joined] = Count("serf.member.join", "{member}", "Members that joined or rejoined"),
            [MemberChange.Left] = Count("serf.member.left", "{member}", "Members that left"),
            [MemberChange.Failed] = Count("serf.member.failed", "{member}", "Members that were marked as failed"),
            [MemberChange.Updated] = Count("serf.member.update", "{member}", "Members that changed their tags"),
        };
        Protocol = new ProtocolMetrics(_meter, _network);
        _compactions = Duration(
            "serf.snapshot.compact",
            "How long it took to rewrite the gossip snapshot without outdated lines"
        );
        _userEvents = Count("serf.events", "{event}", "Events that were fired in the pool");
        _queries = Count("serf.queries", "{query}", "Queries that members sent to the pool");
    }

    /// <summary>What memberlist and Serf measure of the protocol.</summary>
    public ProtocolMetrics Protocol { get; }

    /// <summary>Registers the gauges for the member counts and the health score.</summary>
    public void Observe(GossipPool pool)
    {
        Protocol.Observe(() => pool.View);
        _meter.CreateObservableGauge(
            "memberlist.health.score",
            () => new Measurement<long>(pool.View.Numbers.HealthScore, _network),
            unit: null,
            "This member's health score, based on its own probes. 0 is healthy, and higher values mean that the member is slow"
        );
    }

    public void PacketReceived(int bytes) => _bytesReceived.Add(bytes, _network);

    public void MessagesReceived(IReadOnlyList<SwimMessage> messages)
    {
        foreach (var message in messages)
        {
            var count = message switch
            {
                SwimMessage.Alive => _alive,
                SwimMessage.Suspect => _suspect,
                SwimMessage.Dead => _dead,
                _ => null,
            };
            count?.Add(1, _network);
            if (message is SwimMessage.User user)
            {
                Protocol.SerfMessageReceived(user.Payload.Length);
            }
        }
    }

    public void PacketSent(int bytes) => _bytesSent.Add(bytes, _network);

    public void PacketDropped() => _packetsDropped.Add(1, _network);

    public void PacketRejected() => _packetsRejected.Add(1, _network);

    public void Rejected(GossipFault fault) =>
        _rejected.Add(1, _network, KeyValuePair.Create<string, object?>("fault", fault.ToString()));

    public void RejectedInside(int messages) =>
        _rejected.Add(messages, _network, KeyValuePair.Create<string, object?>("fault", "Inside"));

    public void StreamAccepted() => _streamsAccepted.Add(1, _network);

    public void StreamOpened() => _streamsOpened.Add(1, _network);

    public void StreamRejected() => _streamsRejected.Add(1, _network);

    /// <summary>Counts what happened in the pool. Called by the pool's loop only.</summary>
    public void Happened(SerfEvent what)
    {
        switch (what)
        {
            case SerfEvent.Member { Change: var change }:
                _memberChanges.GetValueOrDefault(change)?.Add(1, _network);
                break;
            case SerfEvent.User { Name: var name }:
                _userEvents.Add(1, _network);
                EventsNamed(name)?.Add(1, _network);
                break;
            case SerfEvent.QueryReceived:
                _queries.Add(1, _network);
                break;
        }
    }

    public void EventHandedOn() => _events.Add(1, _network);

    public void EventDropped() => _eventsDropped.Add(1, _network);

    public void Busy(TimeSpan took) => _busy.Add(took.TotalSeconds, _network);

    public TimedSection Round() => new(_rounds, _time);

    public TimedSection SnapshotWrite() => new(_snapshotWrites, _time);

    public TimedSection SnapshotCompaction() => new(_compactions, _time);

    public void Dispose() => _meter.Dispose();

    private Counter<long> Count(string name, string unit, string description) =>
        _meter.CreateCounter<long>(name, unit, description);

    private Histogram<double> Duration(string name, string description) =>
        _meter.CreateHistogram<double>(name, "s", description);

    private Counter<long>? EventsNamed(string name)
    {
        // Names that Prometheus spells alike share a counter, because a repeated metric makes the whole text invalid.
        var key = string.Concat(name.Select(static it => char.IsAsciiLetterOrDigit(it) || it == ':' ? it : '_'));
        if (!_userEventsByName.TryGetValue(key, out var count) && _userEventsByName.Count < EventNamesMax)
        {
            count = Count($"serf.events.{name}", "{event}", $"Events named {name}");
            _userEventsByName.Add(key, count);
        }

        return count;
    }
}
