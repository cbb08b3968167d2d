using System.Net;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;

namespace Praetor.Configuration;

/// <summary>
/// Which addresses the agent binds and advertises, with every template expanded and every default filled in.
/// </summary>
public sealed record AddressesConfig
{
    /// <summary>The default address of gossip and RPC (<c>bind_addr</c>).</summary>
    public required IPAddress Bind { get; init; }

    /// <summary>The default addresses or sockets of the listeners for clients (<c>client_addr</c>).</summary>
    public required IReadOnlyList<string> Client { get; init; }

    /// <summary>Where DNS listens; empty when it is off.</summary>
    public required IReadOnlyList<ListenAddress> Dns { get; init; }

    /// <summary>Where the HTTP API listens; empty when it is off.</summary>
    public required IReadOnlyList<ListenAddress> Http { get; init; }

    /// <summary>Where the HTTPS API listens; empty when it is off.</summary>
    public required IReadOnlyList<ListenAddress> Https { get; init; }

    /// <summary>Where the gRPC API listens; empty when it is off.</summary>
    public required IReadOnlyList<ListenAddress> Grpc { get; init; }

    /// <summary>Where the gRPC API over TLS listens; empty when it is off.</summary>
    public required IReadOnlyList<ListenAddress> GrpcTls { get; init; }

    /// <summary>
    /// The address at which agents in this datacenter reach the node. Never <c>0.0.0.0</c> or <c>::</c>.
    /// </summary>
    public required IPAddress Advertise { get; init; }

    /// <summary>
    /// Whether the advertised address is an IPv6 address. Other proxies then connect over IPv6, so the service mesh on
    /// this node uses both address families. See docs/howto/run-on-ipv6.md.
    /// </summary>
    public bool IsIPv6Node => !Advertise.Unmap().IsIPv4();

    /// <summary>The address at which other datacenters reach the node. Never <c>0.0.0.0</c> or <c>::</c>.</summary>
    public required IPAddress AdvertiseWan { get; init; }

    /// <summary>The bind address for LAN gossip.</summary>
    public required IPAddress SerfLanBind { get; init; }

    /// <summary>The bind address for WAN gossip.</summary>
    public required IPAddress SerfWanBind { get; init; }

    /// <summary>Networks that members of the datacenter may come from; all when empty.</summary>
    public required IReadOnlyList<IPNetwork> SerfLanAllowed { get; init; }

    /// <summary>Networks that members of other datacenters may come from; all when empty.</summary>
    public required IReadOnlyList<IPNetwork> SerfWanAllowed { get; init; }

    /// <summary>
    /// The node's tagged addresses, including <c>lan</c>, <c>wan</c> and their <c>_ipv4</c> or <c>_ipv6</c> variants.
    /// </summary>
    public required IReadOnlyDictionary<string, string> Tagged { get; init; }

    /// <summary>Whether responses use the <c>wan</c> address for nodes in other datacenters.</summary>
    public required bool TranslateWan { get; init; }

    /// <summary>
    /// How long other members remember this client agent after it fails. With zero, they use their own setting.
    /// </summary>
    public required GoDuration AdvertiseReconnectTimeout { get; init; }

    /// <summary>Owner of unix sockets; empty for the agent's own.</summary>
    public required string UnixSocketUser { get; init; }

    /// <summary>Group of unix sockets; empty for the agent's own.</summary>
    public required string UnixSocketGroup { get; init; }

    /// <summary>Mode of unix sockets, octal; empty for the system's default.</summary>
    public required string UnixSocketMode { get; init; }
}
