using System.Diagnostics.Metrics;
using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Pool;

/// <summary>
/// The measurements of the gossip protocol that memberlist and Serf have too, under their names: probes, push/pulls,
/// queues and coordinates. Any thread may record them.
/// </summary>
internal sealed class ProtocolMetrics
{
    private readonly Meter _meter;
    private readonly KeyValuePair<string, object?> _network;
    private readonly Histogram<double> _probes;
    private readonly Counter<long> _slowProbes;
    private readonly Counter<long> _unconfirmedDeaths;
    private readonly Counter<long> _flaps;
    private readonly Histogram<double> _coordinateMoves;
    private readonly Counter<long> _rejectedCoordinates;
    private readonly Counter<long> _zeroRoundTrips;
    private readonly Histogram<double> _exchanges;
    private readonly Gauge<long> _localState;
    private readonly Gauge<long> _remoteState;
    private readonly Counter<long> _bytesSent;
    private readonly Histogram<long> _messagesReceived;
    private readonly Histogram<long> _messagesSent;
    private readonly Histogram<long> _broadcasts;
    private readonly Histogram<long> _intents;
    private readonly Histogram<long> _events;
    private readonly Histogram<long> _queries;

    /// <param name="meter">The meter, which the pool's metrics own.</param>
    /// <param name="network">The label that names the pool.</param>
    public ProtocolMetrics(Meter meter, KeyValuePair<string, object?> network)
    {
        (_meter, _network) = (meter, network);
        _probes = Time("memberlist.probeNode", "How long it took to probe a member");
        _slowProbes = Count(
            "memberlist.degraded.probe",
            "Probes that used a longer timeout because this member appears to be slow"
        );
        _unconfirmedDeaths = Count(
            "memberlist.degraded.timeout",
            "Members that were declared dead although few others had confirmed it"
        );
        _flaps = Count("serf.member.flap", "Members that came back within a minute after they had failed");
        _coordinateMoves = meter.CreateHistogram<double>(
            "serf.coordinate.adjustment-ms",
            "ms",
            "How far a ping moved this member's network coordinate"
        );
        _rejectedCoordinates = Count("serf.coordinate.rejected", "Pings with an invalid time or coordinate");
        _zeroRoundTrips = Count("serf.coordinate.zero-rtt", "Pings with a measured round-trip time of zero");
        _exchanges = Time("memberlist.pushPullNode", "How long a push/pull state sync with another member took");
        _localState = Level("memberlist.size.local", "By", "Size of the state that was last sent to another member");
        _remoteState = Level(
            "memberlist.size.remote",
            "By",
            "Size of the state that was last received from another member"
        );
        _bytesSent = meter.CreateCounter<long>("memberlist.tcp.sent", "By", "Bytes sent over gossip TCP connections");
        _messagesReceived = Sizes("serf.msgs.received", "By", "Sizes of Serf's messages that arrived in packets");
        _messagesSent = Sizes("serf.msgs.sent", "By", "Sizes of Serf's messages that were sent in packets");
        _broadcasts = Sizes(
            "memberlist.queue.broadcasts",
            "{message}",
            "Membership messages that are queued for broadcast"
        );
        _intents = Sizes("serf.queue.Intent", "{message}", "Join and leave messages that are queued for broadcast");
        _events = Sizes("serf.queue.Event", "{message}", "Events that are queued for broadcast");
        _queries = Sizes("serf.queue.Query", "{message}", "Queries that are queued for broadcast");
    }

    /// <summary>Reports how many members are in each state.</summary>
    public void Observe(Func<PoolView> view) =>
        _meter.CreateObservableGauge(
            "memberlist.node.instances",
            () => CountStates(view()).Select(state => new Measurement<long>(state.Count, _network, Label(state.Name))),
            "{member}",
            "Members by state"
        );

    /// <summary>Records a measurement from the effects of a core.</summary>
    public void Take(GossipMeasurement measurement)
    {
        switch (measurement.What)
        {
            case Measured.ProbeTime:
                _probes.Record(measurement.Value, _network);
                break;
            case Measured.SlowProbe:
                _slowProbes.Add(1, _network);
                break;
            case Measured.UnconfirmedDeath:
                _unconfirmedDeaths.Add(1, _network);
                break;
            case Measured.Flap:
                _flaps.Add(1, _network);
                break;
            case Measured.CoordinateMove:
                _coordinateMoves.Record(measurement.Value, _network);
                break;
            case Measured.RejectedCoordinate:
                _rejectedCoordinates.Add(1, _network);
                break;
            case Measured.ZeroRoundTrip:
                _zeroRoundTrips.Add(1, _network);
                break;
        }
    }

    public void SentByStream(int bytes) => _bytesSent.Add(bytes, _network);

    /// <summary>Records a completed push/pull that this member started.</summary>
    /// <param name="took">The duration, including the dial.</param>
    /// <param name="bytes">The size of the other member's state on the wire.</param>
    public void StatesExchanged(TimeSpan took, int bytes)
    {
        _exchanges.Record(took.TotalSeconds, _network);
        _remoteState.Record(bytes, _network);
    }

    public void LocalStateSent(int bytes) => _localState.Record(bytes, _network);

    public void SerfMessageReceived(int bytes) => _messagesReceived.Record(bytes, _network);

    /// <summary>Measures an encoded message if it is one of Serf's, and not one of memberlist's own.</summary>
    public void MessageSent(ReadOnlySpan<byte> message)
    {
        if (message is [(byte)MessageKind.User, .. var content])
        {
            _messagesSent.Record(content.Length, _network);
        }
    }

    public void QueuesChecked(int broadcasts, int intents, int events, int queries)
    {
        _broadcasts.Record(broadcasts, _network);
        _intents.Record(intents, _network);
        _events.Record(events, _network);
        _queries.Record(queries, _network);
    }

    private static IEnumerable<(string Name, int Count)> CountStates(PoolView view)
    {
        var (failed, left) = (view.CountMembers(Serf.MemberStatus.Failed), view.CountMembers(Serf.MemberStatus.Left));
        var suspect = view.Suspects.Count;
        return
        [
            ("alive", Math.Max(0, view.Members.Length - failed - left - suspect)),
            ("suspect", suspect),
            ("dead", failed),
            ("left", left),
        ];
    }

    private static KeyValuePair<string, object?> Label(string state) =>
        KeyValuePair.Create<string, object?>("node_state", state);

    private Counter<long> Count(string name, string description) =>
        _meter.CreateCounter<long>(name, unit: null, description);

    private Gauge<long> Level(string name, string unit, string description) =>
        _meter.CreateGauge<long>(name, unit, description);

    private Histogram<double> Time(string name, string description) =>
        _meter.CreateHistogram<double>(name, "s", description);

    private Histogram<long> Sizes(string name, string unit, string description) =>
        _meter.CreateHistogram<long>(name, unit, description);
}
