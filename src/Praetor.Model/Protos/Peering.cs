namespace Praetor.Model.Protos;

/// <summary>A peering as it is stored in the Raft log and the state store.</summary>
public sealed partial class Peering
{
    /// <summary>Whether neither side has deleted the peering. An active peering may still have no stream.</summary>
    public bool IsActive => DeletedAt is null && State != PeeringState.Terminated;

    /// <summary>Whether this cluster has used the token, and so opens the stream.</summary>
    public bool IsDialer => PeerServerAddresses.Count > 0;
}
