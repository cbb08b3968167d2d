namespace Praetor.Server.Requests;

/// <summary>Which server of a datacenter may answer a method.</summary>
internal enum ServedBy
{
    /// <summary>Only the leader, unless the request is a read that allows stale answers.</summary>
    Leader,

    /// <summary>
    /// As <see cref="Leader"/>; and the answer is not read from the state, so that a server gives a stale one before it
    /// has applied its log.
    /// </summary>
    LeaderWithoutState,

    /// <summary>
    /// As <see cref="Leader"/>; and the answer depends on nothing but the state, so that a follower answers a
    /// consistent read once it has applied the leader's read index (<see cref="FollowerReads"/>).
    /// </summary>
    UpToDateServer,

    /// <summary>The server that gets the request.</summary>
    AnyServer,
}
