using Praetor.Configuration.Schema;

namespace Praetor.Configuration.Keys;

/// <summary>The keys under <c>ports</c>.</summary>
internal static class PortsKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<int> Dns = Keys.Integer(
            "ports.dns",
            8600,
            "The UDP and TCP port of the DNS server. -1 disables the listener."
        )
        .Flag("dns-port")
        .Explain("0 also disables the listener. The maximum is 65535.")
        .HasEffect();

    public static readonly ConfigKey<int> Http = Keys.Integer(
            "ports.http",
            8500,
            "The port of the HTTP API. -1 disables the listener."
        )
        .Flag("http-port")
        .Explain("0 also disables the listener. The maximum is 65535.")
        .HasEffect();

    public static readonly ConfigKey<int> Https = Keys.Integer(
            "ports.https",
            -1,
            "The port of the HTTPS API. -1 disables the listener."
        )
        .Flag("https-port")
        .Explain("0 also disables the listener. The maximum is 65535.")
        .HasEffect();

    public static readonly ConfigKey<int> Grpc = Keys.Integer(
            "ports.grpc",
            -1,
            "The port of the plaintext gRPC API, which proxies use for xDS. -1 disables the listener."
        )
        .Flag("grpc-port")
        .InDev(8502)
        .Explain("0 also disables the listener. The maximum is 65535.")
        .HasEffect();

    public static readonly ConfigKey<int> GrpcTls = Keys.Integer(
            "ports.grpc_tls",
            -1,
            "The port of the gRPC API with TLS. The default on servers is 8503. -1 disables the listener."
        )
        .Flag("grpc-tls-port")
        .Explain("0 also disables the listener. The maximum is 65535.")
        .HasEffect();

    [Setting<PortsConfig>]
    public static readonly ConfigKey<int> SerfLan = Keys.Integer(
            "ports.serf_lan",
            8301,
            "The UDP and TCP port for LAN gossip, inside the datacenter."
        )
        .Flag("serf-lan-port")
        .Explain("The range is from 1 to 65535.")
        .HasEffect();

    [Setting<PortsConfig>]
    public static readonly ConfigKey<int> SerfWan = Keys.Integer(
            "ports.serf_wan",
            8302,
            "The UDP and TCP port for WAN gossip, between datacenters. -1 disables the listener."
        )
        .Flag("serf-wan-port")
        .ServerOnly()
        .Explain("0 also disables the listener. The maximum is 65535.")
        .HasEffect();

    [Setting<PortsConfig>]
    public static readonly ConfigKey<int> Server = Keys.Integer(
            "ports.server",
            8300,
            "The TCP port on which a server accepts RPC and Raft connections."
        )
        .Flag("server-port")
        .ServerOnly()
        .Explain("The range is from 1 to 65535.")
        .HasEffect();

    [Setting<PortsConfig>]
    public static readonly ConfigKey<int> ProxyMin = Keys.Integer(
        "ports.proxy_min_port",
        20000,
        "First port for managed proxies, which no longer exist."
    );

    [Setting<PortsConfig>]
    public static readonly ConfigKey<int> ProxyMax = Keys.Integer(
        "ports.proxy_max_port",
        20255,
        "Last port for managed proxies, which no longer exist."
    );

    /// <remarks>0 disables the assignment.</remarks>
    [Setting<PortsConfig>]
    public static readonly ConfigKey<int> SidecarMin = Keys.Integer(
            "ports.sidecar_min_port",
            21000,
            "The lowest port that the agent assigns to a sidecar that is registered without a port."
        )
        .StartsAt(0)
        .HasEffect();

    [Setting<PortsConfig>]
    public static readonly ConfigKey<int> SidecarMax = Keys.Integer(
            "ports.sidecar_max_port",
            21255,
            "The highest port that the agent assigns to a sidecar that is registered without a port."
        )
        .AtZero("disables the assignment, and requires a lowest port of 0")
        .CapsAt(65535)
        .HasEffect();

    [Setting<PortsConfig>]
    public static readonly ConfigKey<int> ExposeMin = Keys.Integer(
            "ports.expose_min_port",
            21500,
            "The lowest port that the agent assigns to a health check that a proxy exposes."
        )
        .StartsAt(0)
        .HasEffect();

    [Setting<PortsConfig>]
    public static readonly ConfigKey<int> ExposeMax = Keys.Integer(
            "ports.expose_max_port",
            21755,
            "The highest port that the agent assigns to a health check that a proxy exposes."
        )
        .AtZero("disables the assignment, and requires a lowest port of 0")
        .CapsAt(65535)
        .HasEffect();

    public static KeyGroup Group => Keys;
}
