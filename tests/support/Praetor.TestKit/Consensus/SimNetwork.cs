using Praetor.Consensus;
using Praetor.Consensus.Core;
using Praetor.Consensus.Snapshots;
using Praetor.Consensus.Transport.Messages;

namespace Praetor.TestKit.Consensus;

/// <summary>
/// A network that loses, delays, doubles and reorders, and falls into parts. Messages travel as the bytes of the real
/// transport.
/// </summary>
internal sealed class SimNetwork(SimCluster cluster)
{
    // Servers that can hear each other are in the same part; a one-way cut is a pair.
    private readonly SortedDictionary<string, int> _parts = new(StringComparer.Ordinal);
    private readonly SortedSet<(string From, string To)> _cuts = [];

    /// <summary>The share of messages that are lost.</summary>
    public double Loss { get; set; }

    /// <summary>The share of messages that arrive twice.</summary>
    public double Doubling { get; set; }

    public TimeSpan DelayMax { get; set; } = TimeSpan.FromMilliseconds(5);

    /// <summary>The share of snapshot transfers that break off in the middle.</summary>
    public double Breaks { get; set; }

    public int Delivered { get; private set; }

    public void Send(IEnumerable<RaftMessage> messages)
    {
        foreach (var message in messages)
        {
            if (message.ReplyTo is { } replyTo)
            {
                replyTo.Reply(message);
            }
            else
            {
                var (rpc, bytes) = SimWire.Encode(message);
                Spread(
                    message.From,
                    message.To,
                    to => to.Step(new RaftInput.Received(Arrived(message, rpc, bytes, to)))
                );
            }
        }
    }

    private RaftMessage Arrived(RaftMessage request, RaftRpc rpc, byte[] bytes, SimServer to) =>
        SimWire.Decode(rpc, bytes, to) with
        {
            ReplyTo = new SimReplyAddress(reply =>
            {
                var response = SimWire.EncodeReply(rpc, reply);
                Spread(
                    to.Id,
                    request.From,
                    from =>
                    {
                        if (SimWire.DecodeReply(request, response) is { } arrived)
                        {
                            from.Step(new RaftInput.Received(arrived));
                        }
                    }
                );
            }),
        };

    private void Spread(ServerId from, ServerId to, Action<SimServer> arrive)
    {
        if (cluster.Random.NextDouble() < Loss)
        {
            return;
        }

        Deliver(from, to, arrive);
        if (cluster.Random.NextDouble() < Doubling)
        {
            Deliver(from, to, arrive);
        }
    }

    /// <summary>Ships a snapshot as a stream of its own, which may break.</summary>
    public void Ship(SimServer from, SnapshotSend send, SnapshotMeta meta, byte[] state)
    {
        var arrived = cluster.Random.NextDouble() < Breaks ? cluster.Random.Next(state.Length) : state.Length;
        cluster.After(
            cluster.Random.NextSpan(DelayMax * 4),
            cluster.Find(send.Peer),
            () =>
            {
                var isDelivered = false;
                try
                {
                    isDelivered =
                        CanReach(from.Id, send.Peer)
                        && cluster.Find(send.Peer) is { } peer
                        && peer.ReceiveSnapshot(from.Id, send.Term, meta, state, arrived);
                }
                finally
                {
                    cluster.Trace(
                        $"the snapshot {meta.Id} from {from.Id} to {send.Peer} {(isDelivered ? "arrives" : "is lost")}"
                    );

                    // Whatever becomes of the receiver, the sender learns that its stream has ended.
                    Ended(from, new RaftInput.SnapshotSent(send.Peer, meta.Index, isDelivered));
                }
            }
        );
    }

    /// <summary>
    /// A process has ended: the others that can reach its host notice it, some of them, some time later, as they
    /// find that no process listens there.
    /// </summary>
    public void Ended(SimServer server, Term term)
    {
        var life = server.Life;
        foreach (var other in cluster.Servers.Where(other => other != server && cluster.Random.Next(4) > 0))
        {
            cluster.After(
                cluster.Random.NextSpan(DelayMax * 2),
                other,
                () =>
                {
                    if (CanReach(other.Id, server.Id) && !server.IsUp && server.Life == life)
                    {
                        other.Step(new RaftInput.LeaderEnded(server.Id, term));
                    }
                }
            );
        }
    }

    /// <summary>Puts each server into a part by lot.</summary>
    public void Split(int parts)
    {
        foreach (var server in cluster.Servers)
        {
            _parts[server.Id.Value] = cluster.Random.Next(parts);
        }
    }

    /// <summary>What one says, the other does not hear; the way back is open.</summary>
    public void Cut(ServerId from, ServerId to) => _cuts.Add((from.Value, to.Value));

    public void Heal()
    {
        _parts.Clear();
        _cuts.Clear();
    }

    private void Ended(SimServer from, RaftInput.SnapshotSent end)
    {
        var life = from.Life;
        cluster.After(
            cluster.Random.NextSpan(DelayMax),
            from,
            () =>
            {
                if (from.Life == life)
                {
                    from.Step(end);
                }
            }
        );
    }

    private bool CanReach(ServerId from, ServerId to) =>
        _parts.GetValueOrDefault(from.Value) == _parts.GetValueOrDefault(to.Value)
        && !_cuts.Contains((from.Value, to.Value));

    private void Deliver(ServerId from, ServerId to, Action<SimServer> arrive) =>
        cluster.After(
            cluster.Random.NextSpan(DelayMax),
            cluster.Find(to),
            () =>
            {
                if (CanReach(from, to) && cluster.Find(to) is { IsUp: true } server)
                {
                    Delivered++;
                    arrive(server);
                }
            }
        );
}

internal static class RandomSpans
{
    /// <summary>From nothing to a maximum, in whole ticks.</summary>
    public static TimeSpan NextSpan(this Random random, TimeSpan max) => new(random.NextInt64(max.Ticks + 1));
}
