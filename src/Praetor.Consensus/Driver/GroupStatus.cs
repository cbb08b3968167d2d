namespace Praetor.Consensus.Driver;

/// <summary>How a change of the group, a transfer of its leadership or its founding ended.</summary>
public enum GroupStatus
{
    /// <summary>
    /// The new configuration is committed; or this server has given up the leadership; or its log begins with the first
    /// configuration.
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
    /// no other voter, or the server that is to found a group has a log already.
    /// </summary>
    Refused,

    /// <summary>The node is stopping.</summary>
    Stopped,
}
