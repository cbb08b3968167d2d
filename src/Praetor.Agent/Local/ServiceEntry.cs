using Praetor.Model.Catalog;
using Praetor.Model.Proxies;

namespace Praetor.Agent.Local;

/// <summary>A service of this agent, and whether the catalog has it.</summary>
public sealed record ServiceEntry
{
    /// <summary>The service, with the central configuration merged into its proxy settings.</summary>
    public required NodeService Service { get; init; }

    /// <summary>
    /// The proxy settings as registered. Null if config entries do not apply to the service, or if
    /// <c>enable_central_service_config</c> is off.
    /// </summary>
    public ConnectProxyConfig? RegisteredProxy { get; init; }

    /// <summary>
    /// Whether the proxy's central configuration is still unknown. The service is not synced meanwhile, because the
    /// proxy would otherwise lose its configuration whenever its agent starts.
    /// </summary>
    public bool AwaitsCentralConfig { get; init; }

    /// <summary>The token it was registered with; empty for the agent's own.</summary>
    public string Token { get; init; } = "";

    public EntrySource Source { get; init; } = EntrySource.Api;

    /// <summary>False while the entry must be written to the catalog.</summary>
    public bool IsInSync { get; init; }

    /// <summary>
    /// The error with which the catalog has rejected the last write; empty if there is none. A rejected entry counts as
    /// in sync until the next anti-entropy sync, so that it is not sent again at once.
    /// </summary>
    public string Rejection { get; init; } = "";

    /// <summary>
    /// The ID of the critical check for which the agent has removed this service from the catalog, because ACLs denied
    /// the check's update. Null if the agent has not removed the service, or has sent it again since.
    /// </summary>
    public string? WithdrawnFor { get; init; }

    /// <summary>Whether it was deregistered, and has to be removed from the catalog.</summary>
    public bool IsDeleted { get; init; }
}
