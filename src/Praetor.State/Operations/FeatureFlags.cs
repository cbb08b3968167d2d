namespace Praetor.State.Operations;

/// <summary>
/// What a leader writes into the system metadata when all servers of the group can do it: from then on entries of the
/// log have further effects. The names are Consul's, and so is the order in which it writes them.
/// </summary>
public static class FeatureFlags
{
    /// <summary>Intentions are configuration entries. Deleting those of the old form writes it.</summary>
    public const string IntentionFormat = "intention-format";

    /// <summary>Services of the mesh get virtual addresses.</summary>
    public const string VirtualIPs = "virtual-ips";

    /// <summary>So do services behind terminating gateways.</summary>
    public const string GatewayVirtualIPs = "virtual-ips-term-gateway";

    /// <summary>
    /// Its value is the secret that gives servers all rights among themselves, with access control on.
    /// </summary>
    public const string ManagementSecret = "server-management-token";

    /// <summary>From this version on, Consul's servers know the format of intentions and <see cref="All"/>.</summary>
    public static Version KnownSince { get; } = new(1, 12, 0);

    /// <summary>Those that are written alone.</summary>
    public static IReadOnlyList<string> All { get; } = [VirtualIPs, GatewayVirtualIPs];
}
