using Praetor.Foundation.Wire;

namespace Praetor.Model.Drains;

/// <summary>How far the drain of a service instance or a node has come, as its agent sees it.</summary>
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record DrainState
{
    /// <summary>The name of the agent's node.</summary>
    public string Node { get; init; } = "";

    /// <summary>The service of the instance. The name is empty for a node.</summary>
    public string ServiceName { get; init; } = "";

    /// <summary>
    /// The reason for the maintenance mode, which begins with <c>drain:</c> for a drain. The reason is empty outside of
    /// maintenance mode.
    /// </summary>
    public string Reason { get; init; } = "";

    /// <summary>
    /// Whether the agent has written the start or the end of the maintenance mode to the catalog, including the effect
    /// on sidecars.
    /// </summary>
    public bool Synced { get; init; }

    /// <summary>
    /// Whether the instance has a sidecar without an alias check for the instance. Such a sidecar keeps getting calls
    /// during the instance's maintenance mode.
    /// </summary>
    public bool SidecarLacksAlias { get; init; }

    /// <summary>
    /// The open inbound requests and TCP connections of the built-in sidecars. The number is up to five seconds old.
    /// </summary>
    public long OpenRequests { get; init; }

    /// <summary>How many of the instances have no sidecar that reports its open requests.</summary>
    public int UncountedInstances { get; init; }
}
