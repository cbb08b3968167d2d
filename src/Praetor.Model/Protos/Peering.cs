namespace Praetor.Model.Protos;

/// <summary>A peering as the log and the state have it.</summary>
public sealed partial class Peering
{
    /// <summary>Whether neither side has deleted it. It may have no stream nevertheless.</summary>
    public bool IsActive => DeletedAt is null && State != PeeringState.Terminated;

    /// <summary>Whether this cluster has used the token, and so opens the stream.</summary>
    public bool IsDialer => PeerServerAddresses.Count > 0;
}
