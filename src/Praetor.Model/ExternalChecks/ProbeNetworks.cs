using System.Net;
using Praetor.Foundation.Network;

namespace Praetor.Model.ExternalChecks;

/// <summary>Decides which IP addresses the leader may probe. Pure.</summary>
/// <param name="Allowed">The networks of the cluster setting.</param>
/// <param name="Servers">The addresses of the servers, whose APIs often trust requests from their own hosts.</param>
public sealed record ProbeNetworks(IReadOnlyList<IPNetwork> Allowed, IReadOnlyList<IPAddress> Servers)
{
    // A connection to an unspecified address reaches the local host.
    private static readonly IPNetwork[] Unspecified = [IPText.ParseNetwork("0.0.0.0/8"), IPText.ParseNetwork("::/128")];

    private static readonly IPNetwork[] Protected =
    [
        IPText.ParseNetwork("127.0.0.0/8"),
        IPText.ParseNetwork("::1/128"),
        IPText.ParseNetwork("169.254.0.0/16"),
        IPText.ParseNetwork("fe80::/10"),
        // NAT64 (RFC 6052 and RFC 8215) would bypass the rules for IPv4.
        IPText.ParseNetwork("64:ff9b::/32"),
        // These metadata services of AWS, Google Cloud, Alibaba Cloud and Azure are not link-local.
        IPText.ParseNetwork("fd00:ec2::254/128"),
        IPText.ParseNetwork("fd20:ce::254/128"),
        IPText.ParseNetwork("100.100.100.200/32"),
        IPText.ParseNetwork("168.63.129.16/32"),
    ];

    /// <summary>Returns the reason why the address may not be probed, or null if it may.</summary>
    public string? FindDenial(IPAddress resolved)
    {
        var address = Normalize(resolved);
        if (Unspecified.Any(it => it.Contains(address)))
        {
            return "it is not the address of a host";
        }

        if (Allowed.Where(it => it.Contains(address)).Max(static it => (int?)it.PrefixLength) is not { } narrowest)
        {
            return "it is outside the allowed networks";
        }

        foreach (var range in Protected)
        {
            if (range.Contains(address))
            {
                return narrowest >= range.PrefixLength ? null : $"only an entry inside {range} allows it";
            }
        }

        var single = new IPNetwork(address, address.GetAddressBytes().Length * 8);
        return narrowest < single.PrefixLength && Servers.Select(Normalize).Contains(address)
            ? $"it belongs to a server, so only the entry {single} allows it"
            : null;
    }

    /// <summary>Removes the IPv4 mapping and the IPv6 zone, with which equal addresses would differ.</summary>
    private static IPAddress Normalize(IPAddress address) => new(address.Unmap().GetAddressBytes());
}
