namespace Praetor.Server.Requests;

/// <summary>Says which servers of a datacenter may run an RPC method.</summary>
internal enum ServedBy
{
    /// <summary>Only the leader runs the method, unless the request is a stale read.</summary>
    Leader,

    /// <summary>
    /// Like <see cref="Leader"/>, but the response does not come from the state. A server can therefore serve a stale
    /// read before it has applied its log.
    /// </summary>
    LeaderWithoutState,

    /// <summary>
    /// Like <see cref="Leader"/>, but the response depends only on the state. A follower can therefore serve a
    /// consistent read once it has applied the leader's read index (<see cref="FollowerReads"/>).
    /// </summary>
    UpToDateServer,

    /// <summary>The server that receives the request runs the method.</summary>
    AnyServer,
}
