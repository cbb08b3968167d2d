using Praetor.Foundation.Network;

namespace Praetor.Cli.Connect.Redirection;

/// <summary>
/// Describes which traffic of a network namespace goes to a transparent proxy. All strings must be validated,
/// because they become part of a script.
/// </summary>
internal sealed record RedirectionPlan
{
    private const string DnsPort = "53";

    public required int InboundPort { get; init; }

    public required int OutboundPort { get; init; }

    /// <summary>
    /// The users whose outbound connections bypass the proxy, including the proxy's own user. Each is an ID, a range of
    /// IDs or a name.
    /// </summary>
    public required IReadOnlyList<string> ExcludedUsers { get; init; }

    /// <summary>Ports, ranges as <c>first:last</c>, or names from /etc/services.</summary>
    public required IReadOnlyList<string> ExcludedInboundPorts { get; init; }

    /// <inheritdoc cref="ExcludedInboundPorts"/>
    public required IReadOnlyList<string> ExcludedOutboundPorts { get; init; }

    /// <summary>IP addresses or CIDR ranges of both families. A host name stands for its IPv4 addresses.</summary>
    public required IReadOnlyList<string> ExcludedNetworks { get; init; }

    /// <summary>The address of the agent's DNS; null if none was given.</summary>
    public required string? AgentDnsAddress { get; init; }

    /// <summary>The port of the agent's DNS; 0 if none was given.</summary>
    public required int AgentDnsPort { get; init; }

    public required IPv6Handling IPv6 { get; init; }

    /// <summary>
    /// The rules for new inbound connections. The first match wins. A redirection also replaces the address with one of
    /// the interface's addresses. With IPv6, that is often not the address on which the proxy listens, so connections
    /// to the proxy's own port are left alone.
    /// </summary>
    public IEnumerable<NatRule> Inbound(IPFamily family) =>
        [.. InboundExclusions(family), new() { LocalPort = InboundPort }];

    /// <summary>
    /// The rules for the inbound connections that are neither redirected nor rejected. The proxy's own port stays open
    /// over IPv6, because other proxies may connect to it in a dual-stack network.
    /// </summary>
    public IEnumerable<NatRule> InboundExclusions(IPFamily family) =>
        ExcludedInboundPorts
            .Concat(family == IPFamily.IPv6 ? [FormattableString.Invariant($"{InboundPort}")] : [])
            .Select(static port => new NatRule { Port = port });

    /// <summary>
    /// The rules for new outbound connections of one address family. The DNS rules come first, so they also apply to
    /// the proxy's user.
    /// </summary>
    public IEnumerable<NatRule> Outbound(IPFamily family) =>
        [
            .. DnsRule(family) is { } dns ? (NatRule[])[dns with { Protocol = "udp" }, dns] : [],
            .. ExcludedUsers.Select(static user => new NatRule { User = user }),
            .. ExcludedOutboundPorts.Select(static port => new NatRule { Port = port }),
            .. ExcludedNetworks
                .Where(family.Includes)
                .Append(family.Loopback)
                .Select(static network => new NatRule { Network = network }),
            new() { LocalPort = OutboundPort },
        ];

    /// <summary>Returns an IPv6 address or network from the flags, or null if they have none.</summary>
    public string? FindIPv6Value() =>
        ExcludedNetworks.Append(AgentDnsAddress ?? "").FirstOrDefault(IPFamily.IPv6.Includes);

    private NatRule? DnsRule(IPFamily family)
    {
        // NAT cannot change the address family of a query.
        if (AgentDnsAddress is not null && !family.Includes(AgentDnsAddress))
        {
            return null;
        }

        // With a port, only queries to the agent's address are redirected. The agent itself may need to query other
        // name servers.
        if (AgentDnsPort > 0)
        {
            var address = AgentDnsAddress ?? family.Loopback;
            return new NatRule
            {
                Network = address,
                Port = DnsPort,
                Target = HostPort.Join(address, AgentDnsPort),
            };
        }

        return AgentDnsAddress is null ? null : new NatRule { Port = DnsPort, Target = AgentDnsAddress };
    }
}

/// <summary>What the firewall does with TCP connections over IPv6.</summary>
internal enum IPv6Handling
{
    /// <summary>The connections bypass the proxy.</summary>
    Ignore,

    /// <summary>Inbound connections are rejected, except on the proxy's port and the excluded ports.</summary>
    RejectInbound,

    /// <summary>The connections are redirected like those over IPv4. This applies on an IPv6 node.</summary>
    Redirect,
}

/// <summary>
/// One NAT rule. Null conditions match everything. Without <c>LocalPort</c> or <c>Target</c>, a connection keeps its
/// destination.
/// </summary>
internal sealed record NatRule
{
    public string Protocol { get; init; } = "tcp";

    public string? User { get; init; }

    public string? Network { get; init; }

    public string? Port { get; init; }

    /// <summary>The port on this host to which the connection is redirected.</summary>
    public int? LocalPort { get; init; }

    /// <summary>The address, perhaps with a port, that replaces the destination.</summary>
    public string? Target { get; init; }
}
