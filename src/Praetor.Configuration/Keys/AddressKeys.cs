using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>Which addresses the agent binds and advertises.</summary>
internal static class AddressKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<string> Bind = Keys.Text(
            "bind_addr",
            "0.0.0.0",
            "The IP address on which the agent listens for gossip and RPC from other agents."
        )
        .Flag("bind")
        .Template()
        .InDev("127.0.0.1")
        .Explain("An empty value is an error.")
        .HasEffect();

    public static readonly ConfigKey<string> Client = Keys.Text(
            "client_addr",
            "127.0.0.1",
            "The IP addresses on which the DNS, HTTP and gRPC interfaces listen, separated by spaces."
        )
        .Flag("client")
        .Template()
        .Explain("With an empty value, only the interfaces in `addresses` listen.")
        .HasEffect();

    public static readonly ConfigKey<string> Dns = Keys.Text(
            "addresses.dns",
            "",
            "The addresses on which the DNS server listens. The default is client_addr."
        )
        .Template()
        .HasEffect();

    public static readonly ConfigKey<string> Http = Keys.Text(
            "addresses.http",
            "",
            "The addresses or unix:// sockets on which the HTTP API listens. The default is client_addr."
        )
        .Template()
        .HasEffect();

    public static readonly ConfigKey<string> Https = Keys.Text(
            "addresses.https",
            "",
            "The addresses or unix:// sockets on which the HTTPS API listens. The default is client_addr."
        )
        .Template()
        .HasEffect();

    public static readonly ConfigKey<string> Grpc = Keys.Text(
            "addresses.grpc",
            "",
            "The addresses or unix:// sockets on which the plaintext gRPC API listens. The default is client_addr."
        )
        .Template()
        .HasEffect();

    public static readonly ConfigKey<string> GrpcTls = Keys.Text(
            "addresses.grpc_tls",
            "",
            "The addresses or unix:// sockets on which the gRPC API listens with TLS. The default is client_addr."
        )
        .Template()
        .HasEffect();

    public static readonly ConfigKey<string> Advertise = Keys.Text(
            "advertise_addr",
            "",
            "The IP address at which other agents reach this agent. The default is bind_addr, or the host's "
                + "private address if bind_addr is 0.0.0.0."
        )
        .Flag("advertise")
        .Template()
        .HasEffect();

    public static readonly ConfigKey<string> AdvertiseIPv4 = Keys.Text(
            "advertise_addr_ipv4",
            "",
            "The IPv4 address that the node advertises as its tagged address lan_ipv4."
        )
        .Template()
        .HasEffect();

    public static readonly ConfigKey<string> AdvertiseIPv6 = Keys.Text(
            "advertise_addr_ipv6",
            "",
            "The IPv6 address that the node advertises as its tagged address lan_ipv6."
        )
        .Template()
        .HasEffect();

    public static readonly ConfigKey<string> AdvertiseWan = Keys.Text(
            "advertise_addr_wan",
            "",
            "The IP address at which other datacenters reach this agent. The default is advertise_addr."
        )
        .Flag("advertise-wan")
        .Template()
        .HasEffect();

    public static readonly ConfigKey<string> AdvertiseWanIPv4 = Keys.Text(
            "advertise_addr_wan_ipv4",
            "",
            "The IPv4 address that the node advertises as its tagged address wan_ipv4."
        )
        .Template()
        .HasEffect();

    public static readonly ConfigKey<string> AdvertiseWanIPv6 = Keys.Text(
            "advertise_addr_wan_ipv6",
            "",
            "The IPv6 address that the node advertises as its tagged address wan_ipv6."
        )
        .Template()
        .HasEffect();

    public static readonly ConfigKey<string> SerfLan = Keys.Text(
            "serf_lan",
            "",
            "The address on which the agent listens for LAN gossip. The default is bind_addr."
        )
        .Flag("serf-lan-bind")
        .Template()
        .HasEffect();

    public static readonly ConfigKey<string> SerfWan = Keys.Text(
            "serf_wan",
            "",
            "The address on which a server listens for WAN gossip. The default is bind_addr."
        )
        .Flag("serf-wan-bind")
        .Template()
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<string>> SerfLanAllowed = Keys.List(
            "serf_lan_allowed_cidrs",
            "The networks, in CIDR notation, from which members may join the LAN gossip pool. An empty list "
                + "allows all networks."
        )
        .Flag("serf-lan-allowed-cidrs")
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<string>> SerfWanAllowed = Keys.List(
            "serf_wan_allowed_cidrs",
            "The networks, in CIDR notation, from which servers may join the WAN gossip pool. An empty list "
                + "allows all networks."
        )
        .Flag("serf-wan-allowed-cidrs")
        .ServerOnly()
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyDictionary<string, string>> Tagged = Keys.Map(
            "tagged_addresses",
            "Additional named addresses of the node. The agent adds the addresses lan and wan automatically."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> TranslateWan = Keys.Bool(
            "translate_wan_addrs",
            false,
            "Returns the WAN address of nodes in other datacenters in DNS and HTTP responses."
        )
        .HasEffect();

    public static readonly ConfigKey<GoDuration> AdvertiseReconnectTimeout = Keys.Duration(
            "advertise_reconnect_timeout",
            "0s",
            "How long other members try to reconnect to this client agent after it has failed. With 0, each "
                + "member uses its own reconnect_timeout."
        )
        .ClientOnly()
        .HasEffect();

    public static readonly ConfigKey<string> UnixSocketUser = Keys.Text(
            "unix_sockets.user",
            "",
            "The owner of the agent's Unix sockets, as a user name or ID."
        )
        .HasEffect();

    public static readonly ConfigKey<string> UnixSocketGroup = Keys.Text(
            "unix_sockets.group",
            "",
            "The group of the agent's Unix sockets, as a group name or ID."
        )
        .HasEffect();

    public static readonly ConfigKey<string> UnixSocketMode = Keys.Text(
            "unix_sockets.mode",
            "",
            "The file permissions of the agent's Unix sockets in octal, such as 0660."
        )
        .HasEffect();

    public static KeyGroup Group => Keys;
}
