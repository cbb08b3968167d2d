using Praetor.Configuration.Schema;
using Praetor.Foundation.Hcl;

namespace Praetor.Configuration.Keys;

/// <summary>The keys of an upstream in a file.</summary>
internal static class UpstreamKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<string> DestinationType = Keys.Text(
            "destination_type",
            "",
            "The type of the upstream: service (the default) or prepared_query."
        )
        .HasEffect();

    public static readonly ConfigKey<string> DestinationNamespace = Keys.Text(
            "destination_namespace",
            "",
            "The namespace of the upstream. Only Consul Enterprise has namespaces."
        )
        .HasEffect();

    public static readonly ConfigKey<string> DestinationPartition = Keys.Text(
            "destination_partition",
            "",
            "The admin partition of the upstream. Only Consul Enterprise has partitions."
        )
        .HasEffect();

    public static readonly ConfigKey<string> DestinationPeer = Keys.Text(
            "destination_peer",
            "",
            "The name of the peered cluster that exports the upstream service."
        )
        .HasEffect();

    public static readonly ConfigKey<string> DestinationName = Keys.Text(
            "destination_name",
            "",
            "The name of the upstream service or prepared query."
        )
        .HasEffect();

    public static readonly ConfigKey<string> DestinationPort = Keys.Text(
            "destination_port",
            "",
            "Unsupported. Leave it empty, because the catalog rejects a proxy that selects a named port."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Datacenter = Keys.Text(
            "datacenter",
            "",
            "The datacenter of the upstream. The default is the local datacenter."
        )
        .HasEffect();

    public static readonly ConfigKey<string> LocalBindAddress = Keys.Text(
            "local_bind_address",
            "",
            "The address on which the proxy accepts the application's connections to this upstream. The default "
                + "is 127.0.0.1, and on an IPv6 node also ::1."
        )
        .HasEffect();

    public static readonly ConfigKey<int> LocalBindPort = Keys.Integer(
            "local_bind_port",
            0,
            "The port on which the proxy accepts the application's connections to this upstream."
        )
        .HasEffect();

    public static readonly ConfigKey<string> LocalBindSocketPath = Keys.Text(
            "local_bind_socket_path",
            "",
            "The Unix socket on which the proxy listens for this upstream, instead of an address and a port."
        )
        .HasEffect();

    public static readonly ConfigKey<string> LocalBindSocketMode = Keys.Text(
            "local_bind_socket_mode",
            "",
            "The file permissions of local_bind_socket_path, in octal."
        )
        .HasEffect();

    public static readonly ConfigKey<ObjectNode> Config = Keys.Opaque(
            "config",
            "Proxy settings for this upstream, such as connect_timeout_ms."
        )
        .HasEffect();

    public static readonly ConfigKey<string> MeshGatewayMode = Keys.Text(
            "mesh_gateway.mode",
            "",
            "Which mesh gateway the proxy uses to reach this upstream in another datacenter: none, local or remote."
        )
        .HasEffect();

    public static ConfigSchema Schema { get; } = new(joinedNames: true, Keys);
}
