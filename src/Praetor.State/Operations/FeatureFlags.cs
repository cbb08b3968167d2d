namespace Praetor.State.Operations;

/// <summary>
/// The flags that a leader writes to the system metadata when all servers support a feature. Once a flag is set, log
/// entries have additional effects. The names of the flags, and the order in which they are written, are the same as in
/// Consul.
/// </summary>
public static class FeatureFlags
{
    /// <summary>Intentions are stored as config entries. Deleting all legacy intentions sets this flag.</summary>
    public const string IntentionFormat = "intention-format";

    /// <summary>Services of the mesh get virtual addresses.</summary>
    public const string VirtualIPs = "virtual-ips";

    /// <summary>Services behind terminating gateways get virtual IPs.</summary>
    public const string GatewayVirtualIPs = "virtual-ips-term-gateway";

    /// <summary>The key of the management secret that servers use with each other when ACLs are enabled.</summary>
    public const string ManagementSecret = "server-management-token";

    /// <summary>From this version on, Consul's servers know the format of intentions and <see cref="All"/>.</summary>
    public static Version KnownSince { get; } = new(1, 12, 0);

    /// <summary>The flags that the leader sets directly.</summary>
    public static IReadOnlyList<string> All { get; } = [VirtualIPs, GatewayVirtualIPs];
}
