using Praetor.Cli.Connect.Proxies;

namespace Praetor.Cli.Connect.Redirection;

/// <summary>An address family. A firewall has separate rules for each family.</summary>
/// <param name="Keyword">The family's name in nftables.</param>
/// <param name="Loopback">The address to which the kernel redirects outbound connections.</param>
internal sealed record IPFamily(string Keyword, string Loopback)
{
    public static IPFamily IPv4 { get; } = new("ip", HostAndPort.Loopback);

    public static IPFamily IPv6 { get; } = new("ip6", HostAndPort.IPv6Loopback);

    /// <summary>Whether an address or a CIDR range belongs to this family. A host name counts as IPv4.</summary>
    public bool Includes(string network) => network.Contains(':', StringComparison.Ordinal) == (this == IPv6);
}
