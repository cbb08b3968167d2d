using Praetor.Configuration.Schema;
using Praetor.Foundation.Hcl;

namespace Praetor.Configuration.Keys;

/// <summary>The keys of a proxy in a file.</summary>
internal static class ProxyKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<string> DestinationName = Keys.Text(
            "destination_service_name",
            "",
            "The name of the service that this proxy represents."
        )
        .HasEffect();

    public static readonly ConfigKey<string> DestinationId = Keys.Text(
            "destination_service_id",
            "",
            "The ID of the service instance that the proxy belongs to."
        )
        .HasEffect();

    public static readonly ConfigKey<string> LocalAddress = Keys.Text(
            "local_service_address",
            "",
            "The address at which the proxy reaches the local application. The default is 127.0.0.1."
        )
        .HasEffect();

    public static readonly ConfigKey<int> LocalPort = Keys.Integer(
            "local_service_port",
            0,
            "The port at which the proxy reaches the local application."
        )
        .HasEffect();

    public static readonly ConfigKey<string> LocalSocketPath = Keys.Text(
            "local_service_socket_path",
            "",
            "The Unix socket at which the proxy reaches the local application, instead of an address and a port."
        )
        .HasEffect();

    public static readonly ConfigKey<int> OutboundListenerPort = Keys.Integer(
            "transparent_proxy.outbound_listener_port",
            0,
            "The port to which the firewall redirects the application's outbound traffic."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> DialedDirectly = Keys.Bool(
            "transparent_proxy.dialed_directly",
            false,
            "Allows transparent proxies to connect to this instance by its own IP address, instead of the "
                + "service's virtual address."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Mode = Keys.Text(
            "mode",
            "",
            "How traffic reaches the proxy: transparent (redirected by the firewall) or direct (sent to the "
                + "proxy's listeners). If it is empty, the config entries decide."
        )
        .HasEffect();

    public static readonly ConfigKey<ObjectNode> Config = Keys.Opaque(
            "config",
            "Settings for the proxy implementation, such as protocol or bind_address."
        )
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<ObjectNode>> EnvoyExtensions = Keys.OpaqueList(
            "envoy_extensions",
            "The Envoy extensions that modify the proxy's generated configuration."
        )
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<RawConfig>> Upstreams = Keys.Records(
            "upstreams",
            () => UpstreamKeys.Schema,
            "The services that the application calls through this proxy."
        )
        .HasEffect();

    public static readonly ConfigKey<string> MeshGatewayMode = Keys.Text(
            "mesh_gateway.mode",
            "",
            "Which mesh gateway the proxy uses to reach other datacenters: none, local or remote."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> ExposeChecks = Keys.Bool(
            "expose.checks",
            false,
            "Exposes the paths of the service's HTTP and gRPC checks through the proxy without mTLS."
        )
        .HasEffect();

    public static readonly ConfigKey<int> ExposePort = Keys.Integer("expose.port", 0, "Has no effect.").HasEffect();

    public static readonly ConfigKey<IReadOnlyList<RawConfig>> ExposePaths = Keys.Records(
            "expose.paths",
            () => ExposePathKeys.Schema,
            "Additional HTTP paths that the proxy exposes without mTLS."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> AccessLogsEnabled = Keys.Bool(
            "access_logs.enabled",
            false,
            "Enables the proxy's access log."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> AccessLogsDisableListener = Keys.Bool(
            "access_logs.disable_listener_logs",
            false,
            "Omits the connections that a listener rejects because they match no filter chain."
        )
        .HasEffect();

    public static readonly ConfigKey<string> AccessLogsType = Keys.Text(
            "access_logs.type",
            "",
            "The destination of the access log: stdout, stderr or file."
        )
        .HasEffect();

    public static readonly ConfigKey<string> AccessLogsPath = Keys.Text(
            "access_logs.path",
            "",
            "The path of the access log if its type is file."
        )
        .HasEffect();

    public static readonly ConfigKey<string> AccessLogsJson = Keys.Text(
            "access_logs.json_format",
            "",
            "A custom JSON format for each line of the access log."
        )
        .HasEffect();

    public static readonly ConfigKey<string> AccessLogsText = Keys.Text(
            "access_logs.text_format",
            "",
            "A custom text format for each line of the access log."
        )
        .HasEffect();

    public static ConfigSchema Schema { get; } = new(joinedNames: true, Keys);
}
