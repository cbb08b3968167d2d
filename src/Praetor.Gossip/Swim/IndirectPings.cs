using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Swim;

/// <summary>
/// Pings nodes on behalf of others, and forwards the ack. Sends a nack if that was requested and the ping timed out.
/// </summary>
internal sealed class IndirectPings(SwimCore core)
{
    /// <summary>Far more than other members request within a probe's timeout; more are ignored.</summary>
    private const int UnderWayMax = 1024;

    // Ordered by start time, and therefore also by deadline.
    private readonly List<RelayedPing> _relayed = [];

    public TimeSpan NextDeadline => _relayed.Count == 0 ? TimeSpan.MaxValue : _relayed[0].EndsAt;

    public void Begin(GossipAddress requester, SwimMessage.IndirectPing request)
    {
        if (_relayed.Count >= UnderWayMax)
        {
            return;
        }

        var self = core.Options;
        var ping = new SwimMessage.Ping(core.NextSequence(), request.Node)
        {
            Source = new PingSource(self.Address.Address, self.Address.Port, self.Name),
        };
        var endsAt = core.Now + core.Profile.ProbeTimeout;
        _relayed.Add(
            new RelayedPing(
                ping.Sequence,
                requester,
                request.Source.Node ?? "",
                request.Sequence,
                request.WantsNack,
                endsAt
            )
        );
        core.Send(request.Target.Plain(), request.Node, ping);
    }

    public void Acknowledge(uint sequence)
    {
        var at = _relayed.FindIndex(ping => ping.Sequence == sequence);
        if (at >= 0)
        {
            core.Send(
                _relayed[at].Requester,
                _relayed[at].RequesterName,
                new SwimMessage.Ack(_relayed[at].RequesterSequence, Payload: null)
            );
            _relayed.RemoveAt(at);
        }
    }

    public void Tick()
    {
        while (_relayed.Count > 0 && core.Now >= _relayed[0].EndsAt)
        {
            var ping = _relayed[0];
            _relayed.RemoveAt(0);
            if (ping.WantsNack)
            {
                core.Send(ping.Requester, ping.RequesterName, new SwimMessage.Nack(ping.RequesterSequence));
            }
        }
    }

    private readonly record struct RelayedPing(
        uint Sequence,
        GossipAddress Requester,
        string RequesterName,
        uint RequesterSequence,
        bool WantsNack,
        TimeSpan EndsAt
    );
}
