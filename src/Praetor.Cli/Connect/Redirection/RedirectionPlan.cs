namespace Praetor.Cli.Connect.Redirection;

/// <summary>
/// Describes which IPv4 traffic of a network namespace goes to a transparent proxy. All strings must be validated,
/// because they become part of a script.
/// </summary>
internal sealed record RedirectionPlan
{
    private const string Loopback = "127.0.0.1";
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

    /// <summary>Host names, IP addresses or CIDR ranges.</summary>
    public required IReadOnlyList<string> ExcludedNetworks { get; init; }

    /// <summary>The address of the agent's DNS; null if none was given.</summary>
    public required string? AgentDnsAddress { get; init; }

    /// <summary>The port of the agent's DNS; 0 if none was given.</summary>
    public required int AgentDnsPort { get; init; }

    /// <summary>Whether inbound TCP connections over IPv6 are rejected, except on the excluded ports.</summary>
    public required bool RejectsInboundIPv6 { get; init; }

    /// <summary>The rules for new inbound connections. The first match wins.</summary>
    public IEnumerable<NatRule> Inbound() => [.. InboundExclusions(), new() { LocalPort = InboundPort }];

    /// <summary>The rules that let inbound connections bypass the proxy, over both IPv4 and IPv6.</summary>
    public IEnumerable<NatRule> InboundExclusions() =>
        ExcludedInboundPorts.Select(static port => new NatRule { Port = port });

    /// <summary>
    /// The rules for new outbound connections. The DNS rules come first, so they also apply to the proxy's user.
    /// </summary>
    public IEnumerable<NatRule> Outbound() =>
        [
            .. Dns(),
            .. ExcludedUsers.Select(static user => new NatRule { User = user }),
            .. ExcludedOutboundPorts.Select(static port => new NatRule { Port = port }),
            .. ExcludedNetworks.Append(Loopback).Select(static network => new NatRule { Network = network }),
            new() { LocalPort = OutboundPort },
        ];

    private NatRule[] Dns() => DnsRule() is { } rule ? [rule with { Protocol = "udp" }, rule] : [];

    private NatRule? DnsRule()
    {
        // With a port, only queries to the agent's address are redirected. The agent itself may need to query other
        // name servers.
        if (AgentDnsPort > 0)
        {
            var address = AgentDnsAddress ?? Loopback;
            return new NatRule
            {
                Network = address,
                Port = DnsPort,
                Target = $"{address}:{AgentDnsPort}",
            };
        }

        return AgentDnsAddress is null ? null : new NatRule { Port = DnsPort, Target = AgentDnsAddress };
    }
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
