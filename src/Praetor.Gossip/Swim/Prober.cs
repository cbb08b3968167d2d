using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Swim;

/// <summary>
/// Probes one node after another (SWIM, section 3.1; Lifeguard, section 4.1). 1. It pings the node. 2. If no ack
/// arrives in time, it asks other nodes to ping the node, and also pings it over a stream. 3. If no ack has arrived by
/// the end of the probe interval, it suspects the node. The interval grows with this node's health score.
/// </summary>
internal sealed class Prober
{
    private readonly SwimCore _core;
    private TimeSpan _nextProbe;
    private int _place;
    private Probe? _probe;

    public Prober(SwimCore core)
    {
        _core = core;

        // As in memberlist, an interval of zero or less disables probing.
        var interval = core.Profile.ProbeInterval;
        _nextProbe = interval > TimeSpan.Zero ? core.Now + interval * core.Random.NextDouble() : TimeSpan.MaxValue;
    }

    public TimeSpan NextDeadline =>
        _probe is null ? _nextProbe
        : _probe.IsIndirect ? _probe.EndsAt
        : _probe.TimesOutAt;

    public void Tick()
    {
        if (_probe is { IsIndirect: false } direct && _core.Now >= direct.TimesOutAt)
        {
            ProbeIndirectly(direct);
        }

        if (_probe is not null && _core.Now >= _probe.EndsAt)
        {
            End(_probe);
        }

        if (_probe is null && _core.Now >= _nextProbe)
        {
            // Skip the intervals that were missed while a probe ran late.
            var late = (_core.Now - _nextProbe) / _core.Profile.ProbeInterval;
            _nextProbe += _core.Profile.ProbeInterval * (Math.Floor(late) + 1);
            if (Next() is { } node)
            {
                Begin(node);
            }
        }
    }

    /// <summary>Ends the probe under way without a result; the node is probed again in the next round.</summary>
    public void Abandon() => _probe = null;

    /// <summary>Handles an ack for the current probe. Returns false for any other ack.</summary>
    public bool TryAcknowledge(SwimMessage.Ack ack, bool isOverStream)
    {
        if (_probe is not { } probe || probe.Sequence != ack.Sequence)
        {
            return false;
        }

        if (isOverStream)
        {
            // An ack over a stream counts only at the end of the probe, because an ack in a packet is preferred.
            probe.AcceptsStreams = true;
            return true;
        }

        Finish(probe);
        _core.Awareness.Apply(-1);
        if (!probe.IsIndirect)
        {
            _core.Application.PingCompleted(probe.Node.ToMember(), _core.Now - probe.SentAt, ack.Payload);
        }

        return true;
    }

    /// <summary>
    /// Counts a nack. It shows that this node can reach the helper, and that the helper got no ack from the target.
    /// </summary>
    public void CountNack(uint sequence)
    {
        if (_probe?.Sequence == sequence)
        {
            _probe.Nacks++;
        }
    }

    private SwimNode? Next()
    {
        for (var seen = 0; seen <= _core.Table.Count; seen++)
        {
            if (_place >= _core.Table.Count)
            {
                _core.Table.StartRound(_core.Now, _core.Profile.GossipToTheDeadTime);
                _place = 0;
            }

            var node = _core.Table.InOrder(_place++);
            if (!_core.IsSelf(node) && !node.IsGone)
            {
                return node;
            }
        }

        return null;
    }

    private void Begin(SwimNode node)
    {
        var ping = new SwimMessage.Ping(_core.NextSequence(), node.Name) { Source = Source() };
        _probe = new Probe(node, ping.Sequence, _core.Now)
        {
            TimesOutAt = _core.Now + _core.Profile.ProbeTimeout,
            EndsAt = _core.Now + _core.Awareness.Scale(_core.Profile.ProbeInterval),
        };
        if (_core.Awareness.Score > 0)
        {
            _core.Effects.Measurements.Add(new GossipMeasurement(Measured.SlowProbe));
        }

        if (node.State == NodeState.Alive)
        {
            _core.Send(node.Address, node.Name, ping);
            return;
        }

        // A suspect gets the suspicion in the same packet, so that it can refute at once (Lifeguard, section 4.3).
        var suspect = new SwimMessage.Suspect(node.Incarnation, node.Name, _core.Options.Name);
        _core.Effects.Packets.Add(
            new PacketSend(
                node.Address,
                [SwimMessageCodec.Encode(ping), SwimMessageCodec.Encode(suspect)],
                Gossiper.Understands(node)
            )
            {
                Node = node.Name,
            }
        );
    }

    private void ProbeIndirectly(Probe probe)
    {
        probe.IsIndirect = true;
        var node = _core.Table.Find(probe.Node.Name) ?? probe.Node;
        var helpers = _core.Table.Pick(
            _core.Profile.IndirectChecks,
            it => !_core.IsSelf(it) && it.Name != node.Name && it.State == NodeState.Alive
        );
        foreach (var helper in helpers)
        {
            var sendsNacks = helper.Versions.Max >= 4;
            probe.NacksExpected += sendsNacks ? 1 : 0;
            _core.Send(
                helper.Address,
                helper.Name,
                new SwimMessage.IndirectPing(probe.Sequence, node.Address, node.Name)
                {
                    WantsNack = sendsNacks,
                    Source = Source(),
                }
            );
        }

        if (_core.Profile.UsesStreamPings && node.Versions.Max >= 3 && probe.EndsAt > _core.Now)
        {
            _core.PingOverStream(node, probe.Sequence, probe.EndsAt - _core.Now);
        }
    }

    private void End(Probe probe)
    {
        Finish(probe);
        if (probe.AcceptsStreams)
        {
            _core.Awareness.Apply(-1);
            _core.Effects.Notices.Add(new SwimNotice(SwimNoticeKind.OnlyStreamsPass, probe.Node.Name));
            return;
        }

        // Without helpers that send nacks it is unknown whether this node or the target is at fault: the score rises by
        // one.
        _core.Awareness.Apply(probe.NacksExpected > 0 ? Math.Max(0, probe.NacksExpected - probe.Nacks) : 1);
        _core.Effects.Notices.Add(new SwimNotice(SwimNoticeKind.Suspected, probe.Node.Name));

        // Suspect the newest incarnation, because an alive message during the probe is no substitute for the missing
        // ack.
        var node = _core.Table.Find(probe.Node.Name) ?? probe.Node;
        _core.Claims.Suspect(new SwimMessage.Suspect(node.Incarnation, node.Name, _core.Options.Name));
    }

    private void Finish(Probe probe)
    {
        _probe = null;
        var took = _core.Now - probe.SentAt;
        _core.Effects.Measurements.Add(new GossipMeasurement(Measured.ProbeTime, took.TotalSeconds));
    }

    private PingSource Source() => new(_core.Options.Address.Address, _core.Options.Address.Port, _core.Options.Name);

    private sealed class Probe(SwimNode node, uint sequence, TimeSpan sentAt)
    {
        /// <summary>The node's record at the start of the probe.</summary>
        public SwimNode Node { get; } = node;

        public uint Sequence { get; } = sequence;

        public TimeSpan SentAt { get; } = sentAt;

        public required TimeSpan TimesOutAt { get; init; }

        public required TimeSpan EndsAt { get; init; }

        public bool IsIndirect { get; set; }

        public bool AcceptsStreams { get; set; }

        public int NacksExpected { get; set; }

        public int Nacks { get; set; }
    }
}
