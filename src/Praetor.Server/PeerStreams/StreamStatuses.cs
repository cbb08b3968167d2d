using Google.Protobuf.WellKnownTypes;
using Praetor.Model.Protos;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// Holds the status of each peering's stream in memory, by peering ID. Only the leader has streams. Thread-safe.
/// </summary>
internal sealed class StreamStatuses
{
    // Guards _byPeering, which has at most one entry for each peering of the state.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, PeerStreamStatus> _byPeering = new(StringComparer.Ordinal);

    public PeerStreamStatus Get(string peering)
    {
        lock (_gate)
        {
            return _byPeering.GetValueOrDefault(peering, PeerStreamStatus.None);
        }
    }

    public bool IsConnected(string peering) => Get(peering).IsConnected;

    /// <summary>Fills in a peering's displayed state and stream status.</summary>
    /// <param name="peering">The caller's own copy, which is changed and returned.</param>
    public Peering Show(Peering peering)
    {
        var status = Get(peering.Id);
        if (peering is { DeletedAt: null, State: not PeeringState.Terminated })
        {
            peering.State =
                status.IsFailing ? PeeringState.Failing
                : status.IsConnected ? PeeringState.Active
                : peering.State;
        }

        peering.StreamStatus = new StreamStatus
        {
            ImportedServices = { status.Imported },
            ExportedServices = { status.Exported },
            LastHeartbeat = status.LastHeartbeat?.ToTimestamp(),
            LastReceive = status.LastReceive?.ToTimestamp(),
            LastSend = status.LastSend?.ToTimestamp(),
            Failure = status.Trouble.Text,
            FailingSince = status.Trouble.Since?.ToTimestamp(),
        };
        return peering;
    }

    /// <param name="peering">The peering's ID.</param>
    /// <param name="change">
    /// Returns the new status, or null for no change. It runs under the lock, and must have no side effects.
    /// </param>
    public void Change(string peering, Func<PeerStreamStatus, PeerStreamStatus?> change)
    {
        lock (_gate)
        {
            if (change(_byPeering.GetValueOrDefault(peering, PeerStreamStatus.None)) is { } changed)
            {
                _byPeering[peering] = changed;
            }
        }
    }

    /// <summary>Forgets all peerings but these.</summary>
    public void Keep(IReadOnlySet<string> peerings)
    {
        lock (_gate)
        {
            foreach (var gone in _byPeering.Keys.Where(id => !peerings.Contains(id)).ToList())
            {
                _byPeering.Remove(gone);
            }
        }
    }
}
