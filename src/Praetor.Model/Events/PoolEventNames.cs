namespace Praetor.Model.Events;

/// <summary>The names of the events that agents exchange by gossip.</summary>
public static class PoolEventNames
{
    /// <summary>Announces a new leader. The payload is its name.</summary>
    public const string NewLeader = "consul:new-leader";

    /// <summary>The prefix of the name of a user event.</summary>
    public const string UserPrefix = "consul:event:";

    /// <summary>The leader has a command for the agent whose name is the payload. Consul lacks this event.</summary>
    public const string AgentCommandWaits = "praetor:command";

    /// <summary>
    /// A snapshot was restored, so the catalog may lack what agents have registered. Consul lacks this event.
    /// </summary>
    public const string Restored = "praetor:restored";
}
