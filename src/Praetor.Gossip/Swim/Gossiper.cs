using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Swim;

/// <summary>
/// Sends broadcasts to a few random nodes at each interval, and piggybacks them on other packets. While no broadcast is
/// queued it has no deadline, so that an idle agent sleeps.
/// </summary>
internal sealed class Gossiper
{
    /// <summary>The bytes reserved for the checksum and the compound header.</summary>
    private const int LayerBytes = 5 + Compound.HeaderBytes;

    private readonly SwimCore _core;
    private TimeSpan _next;
    private bool _isIdle;

    public Gossiper(SwimCore core)
    {
        _core = core;

        // As in memberlist, an interval or a number of nodes of zero or less disables gossip.
        var (interval, nodes) = (core.Profile.GossipInterval, core.Profile.GossipNodes);
        _next =
            interval > TimeSpan.Zero && nodes > 0 ? core.Now + interval * core.Random.NextDouble() : TimeSpan.MaxValue;
    }

    /// <summary>
    /// When the next tick is due. If the application queues a broadcast while the gossiper is idle, a tick is due at
    /// once. That tick only schedules the next send.
    /// </summary>
    public TimeSpan NextDeadline =>
        _next == TimeSpan.MaxValue || !HasWork() ? TimeSpan.MaxValue
        : _isIdle ? _core.Now
        : _next;

    public void Tick()
    {
        if (_isIdle && _core.Now >= _next)
        {
            // Keep the timer's phase from before the idle period. If the first broadcast were sent at once, all nodes
            // of a pool would rebroadcast an event within milliseconds, and their packets would collide.
            var interval = _core.Profile.GossipInterval;
            _next += interval * (Math.Floor((_core.Now - _next) / interval) + 1);
        }

        if (_core.Now >= _next)
        {
            _next = _core.Now + _core.Profile.GossipInterval;
            SendBroadcasts();
        }

        _isIdle = !HasWork();
    }

    /// <summary>Sends a message with the broadcasts that fit beside it.</summary>
    public void Send(GossipAddress to, string node, byte[] message)
    {
        var messages = new List<ReadOnlyMemory<byte>> { message };
        Fill(messages, Compound.PartBytes + message.Length);
        _core.Effects.Packets.Add(new PacketSend(to, messages, WithChecksum: false) { Node = node });
    }

    /// <summary>Whether a node is known to understand checksums.</summary>
    public static bool Understands(SwimNode node) => node.Versions.Max >= 5;

    private void SendBroadcasts()
    {
        foreach (var node in _core.Table.Pick(_core.Profile.GossipNodes, ReceivesGossip))
        {
            var messages = new List<ReadOnlyMemory<byte>>();
            Fill(messages, 0);
            if (messages.Count == 0)
            {
                return;
            }

            _core.Effects.Packets.Add(new PacketSend(node.Address, messages, Understands(node)) { Node = node.Name });
        }
    }

    private bool ReceivesGossip(SwimNode node) =>
        !_core.IsSelf(node)
        && node.State switch
        {
            NodeState.Alive or NodeState.Suspect => true,
            NodeState.Dead => _core.Now - node.ChangedAt <= _core.Profile.GossipToTheDeadTime,
            _ => false,
        };

    /// <summary>
    /// Whether a broadcast is queued and there is a node to send it to. A node without peers keeps its broadcasts until
    /// another node joins.
    /// </summary>
    private bool HasWork() =>
        (_core.Broadcasts.Count > 0 || _core.Application.HasBroadcasts) && _core.Table.Nodes.Exists(ReceivesGossip);

    private void Fill(List<ReadOnlyMemory<byte>> messages, int bytesUsed)
    {
        var left = _core.Profile.PacketBytesMax - _core.Options.PacketOverhead - LayerBytes - bytesUsed;
        left -= _core.Broadcasts.Take(
            Compound.PartBytes,
            left,
            GossipLimits.CompoundPartsMax - messages.Count,
            messages
        );

        // Each application message needs a type byte in addition to its length field.
        const int UserBytes = Compound.PartBytes + 1;
        var first = messages.Count;
        if (left > UserBytes)
        {
            _core.Application.TakeBroadcasts(UserBytes, left, GossipLimits.CompoundPartsMax - first, messages);
        }

        for (var i = first; i < messages.Count; i++)
        {
            messages[i] = SwimMessageCodec.Encode(new SwimMessage.User(messages[i]));
        }
    }
}
