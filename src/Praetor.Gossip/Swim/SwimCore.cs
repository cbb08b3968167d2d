using Praetor.Foundation;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Swim;

/// <summary>
/// memberlist (SWIM, Das and others 2002; Lifeguard, Dadgar and others 2017): failure detection and membership without
/// a central node. Each step turns an input into effects, without clocks, locks, awaits or I/O. The components read the
/// current step's time and effects from this object.
/// </summary>
internal sealed class SwimCore
{
    /// <summary>
    /// If a step is late by more than this, the process is assumed to have stalled. The value is half the LAN probe
    /// timeout, and far above the jitter of timers.
    /// </summary>
    private static readonly TimeSpan LateMax = TimeSpan.FromMilliseconds(250);

    /// <summary>Long enough for TCP to repeat a lost SYN, which it does after a second.</summary>
    private static readonly TimeSpan MoveCheckTimeout = TimeSpan.FromSeconds(2);

    private readonly Prober _prober;
    private readonly IndirectPings _indirectPings;
    private readonly Gossiper _gossiper;
    private readonly StateExchange _exchange;
    private Broadcast? _leaveBroadcast;
    private uint _lastSequence;
    private bool _wasPinged;

    /// <param name="options">The configuration of this node.</param>
    /// <param name="application">Serf, or a stub in tests.</param>
    /// <param name="random">For choices of nodes and the phase of timers.</param>
    /// <param name="now">Monotonic time of the start.</param>
    public SwimCore(SwimOptions options, ISwimDelegate application, Random random, TimeSpan now)
    {
        Invariant.Check(
            (options.Meta?.Length ?? 0) <= GossipLimits.MetaBytesMax,
            "a node's meta fits its bound before a core is made"
        );
        (Options, Application, Random, Now) = (options, application, random, now);
        Table = new MemberTable(options.Name, random);
        Awareness = new Awareness(Profile.AwarenessMaxMultiplier);
        Broadcasts = new BroadcastQueue(
            () => SwimFormulas.RetransmitLimit(Profile.RetransmitMultiplier, Table.Count),
            // The queue holds one message per node, so this bound is reached only by pools larger than NodesMax.
            () => options.NodesMax
        );
        Claims = new MemberClaims(this);
        _gossiper = new Gossiper(this);
        _prober = new Prober(this);
        _indirectPings = new IndirectPings(this);
        _exchange = new StateExchange(this);
        Claims.Begin();
    }

    public SwimOptions Options { get; }

    public SwimProfile Profile => Options.Profile;

    public ISwimDelegate Application { get; }

    public Random Random { get; }

    public MemberTable Table { get; }

    public Awareness Awareness { get; }

    public BroadcastQueue Broadcasts { get; }

    public MemberClaims Claims { get; }

    /// <summary>This node's own record, which is always in the table.</summary>
    public SwimNode Self => Table.Find(Options.Name)!;

    /// <summary>The monotonic time of the current step. It is valid only during a step.</summary>
    public TimeSpan Now { get; private set; }

    /// <summary>The effects of the current step. They are valid only during a step.</summary>
    public SwimEffects Effects { get; private set; } = new();

    /// <summary>Whether this node is leaving or has left.</summary>
    public bool IsLeaving { get; private set; }

    /// <summary>
    /// Whether the pool seems to know this node's name at another address. A claim with such an address sets the flag,
    /// and a ping for this node clears it. The name's original owner also receives such claims, but it is pinged about
    /// once per probe interval.
    /// </summary>
    public bool IsNameTaken { get; set; }

    /// <summary>
    /// Whether this node cannot know yet if its name is taken, because none of its joins has succeeded and no node has
    /// pinged it. It may still know other nodes, if they have joined through it.
    /// </summary>
    public bool IsNameUnchecked => _exchange.AwaitsFirstJoin && !_wasPinged;

    /// <summary>Whether the leave message was sent often enough, or there are no other nodes.</summary>
    public bool HasLeft => IsLeaving && (_leaveBroadcast is null or { IsFinished: true } || !Table.HasOthers());

    /// <summary>When the core wants its next <see cref="SwimInput.Tick"/>.</summary>
    public TimeSpan NextDeadline
    {
        get
        {
            var next = Min(_prober.NextDeadline, _gossiper.NextDeadline);
            next = Min(next, Min(_exchange.NextDeadline, _indirectPings.NextDeadline));
            return Min(next, Claims.NextDeadline);
        }
    }

    /// <summary>Processes one input and runs the timers that are due.</summary>
    /// <param name="input">The input to process.</param>
    /// <param name="now">Monotonic time, never less than before.</param>
    /// <param name="effects">Receives the actions that the driver must perform.</param>
    public void Step(SwimInput input, TimeSpan now, SwimEffects effects)
    {
        Invariant.Check(now >= Now, "time does not go back");
        if (now - Min(_prober.NextDeadline, Claims.NextDeadline) > LateMax)
        {
            // Acks and refutations may wait unread in the socket, so no node is accused before they are read.
            _prober.Abandon();
            Claims.HoldSuspicionsUntil(now + Profile.ProbeInterval);
        }

        (Now, Effects) = (now, effects);
        switch (input)
        {
            case SwimInput.Tick:
                break;
            case SwimInput.PacketReceived packet:
                foreach (var message in packet.Messages)
                {
                    Receive(packet.From.Plain(), message);
                }

                break;
            case SwimInput.StreamRequested request:
                _exchange.Receive(request);
                break;
            case SwimInput.StreamResponseReceived response:
                _exchange.Receive(response);
                break;
            case SwimInput.StreamFailed failure:
                _exchange.Receive(failure);
                break;
            case SwimInput.Join join:
                _exchange.Join(join);
                break;
            case SwimInput.Leave when !IsLeaving:
                IsLeaving = true;
                _leaveBroadcast = Claims.BroadcastLeave();
                break;
            case SwimInput.UpdateMeta update:
                Claims.UpdateMeta(update.Meta);
                break;
        }

        Claims.Tick();
        _indirectPings.Tick();
        _prober.Tick();
        _exchange.Tick();
        _gossiper.Tick();
    }

    public bool IsSelf(SwimNode node) => node.Name == Options.Name;

    /// <summary>Sends a message to one node, with broadcasts that fit beside it.</summary>
    public void Send(GossipAddress to, string node, SwimMessage message) =>
        _gossiper.Send(to, node, SwimMessageCodec.Encode(message));

    /// <summary>Pings a node over a stream. The ack goes to the prober.</summary>
    public void PingOverStream(SwimNode node, uint sequence, TimeSpan timeout) =>
        _exchange.Ping(node, sequence, timeout, checksMove: false);

    /// <summary>
    /// Dials the address that a node is said to have left. If that fails, <see cref="MemberClaims.CompleteMove"/>
    /// follows.
    /// </summary>
    public void CheckMove(SwimNode node) => _exchange.Ping(node, NextSequence(), MoveCheckTimeout, checksMove: true);

    /// <summary>Handles an ack that arrived in a packet or over a stream.</summary>
    public void Acknowledged(SwimMessage.Ack ack, bool isOverStream)
    {
        if (!_prober.TryAcknowledge(ack, isOverStream))
        {
            _indirectPings.Acknowledge(ack.Sequence);
        }
    }

    /// <summary>Returns the sequence number for a new ping.</summary>
    public uint NextSequence() => ++_lastSequence;

    private void Receive(GossipAddress from, SwimMessage message)
    {
        switch (message)
        {
            case SwimMessage.Ping ping:
                // Otherwise the ping is for another node that had this address before.
                if (ping.Node.Length == 0 || ping.Node == Options.Name)
                {
                    IsNameTaken = false;
                    _wasPinged = true;
                    var payload = Application.AckPayload();
                    Send(
                        ReplyTo(from, ping.Source),
                        ping.Source.Node ?? "",
                        new SwimMessage.Ack(ping.Sequence, payload)
                    );
                }

                break;
            case SwimMessage.IndirectPing ping:
                _indirectPings.Begin(ReplyTo(from, ping.Source), ping);
                break;
            case SwimMessage.Ack ack:
                Acknowledged(ack, isOverStream: false);
                break;
            case SwimMessage.Nack nack:
                _prober.CountNack(nack.Sequence);
                break;
            case SwimMessage.Alive alive:
                Claims.Alive(alive);
                break;
            case SwimMessage.Suspect suspect:
                Claims.Suspect(suspect);
                break;
            case SwimMessage.Dead dead:
                Claims.Dead(dead);
                break;
            case SwimMessage.User user:
                Application.Receive(user.Payload);
                break;
        }
    }

    private static GossipAddress ReplyTo(GossipAddress from, PingSource source) =>
        source is { Address: { } address, Port: > 0 } ? new GossipAddress(address, source.Port).Plain() : from;

    private static TimeSpan Min(TimeSpan a, TimeSpan b) => a < b ? a : b;
}
