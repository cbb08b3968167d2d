namespace Praetor.Consensus.Driver;

/// <summary>The outcome of a membership change, a leadership transfer, a bootstrap or a restore.</summary>
public enum ClusterChangeStatus
{
    /// <summary>
    /// The change is committed, the leader has stepped down for the transfer, or the bootstrap entry is in the log.
    /// </summary>
    Done,

    /// <summary>This server does not lead; nothing has changed. Ask the leader.</summary>
    NotLeader,

    /// <summary>The leadership was lost: the next leader may or may not commit the new configuration.</summary>
    LeadershipLost,

    /// <summary>
    /// Another change is not committed yet, or a transfer is under way or has not succeeded in time. Nothing has
    /// changed; try again.
    /// </summary>
    Busy,

    /// <summary>
    /// The request is invalid: the configuration would not change, no voter would be left, the target of a transfer is
    /// not another voter, or the server to bootstrap already has a log.
    /// </summary>
    Rejected,

    /// <summary>The node is stopping.</summary>
    Stopped,
}
