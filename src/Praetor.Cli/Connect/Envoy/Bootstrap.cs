using System.Text.Json.Nodes;
using Praetor.Cli.Running;
using static Praetor.Cli.Connect.Envoy.EnvoyJson;

namespace Praetor.Cli.Connect.Envoy;

/// <summary>
/// Builds Envoy's bootstrap configuration, with its identity, its xDS server and its telemetry. It is built as a JSON
/// tree, so no value can inject structure. tests/recordings/bootstraps has Consul's output.
/// </summary>
internal static class Bootstrap
{
    public const string AgentCluster = "local_agent";

    /// <summary>Returns the bootstrap as JSON text, which contains the ACL token.</summary>
    /// <exception cref="CommandException">A key of the proxy's configuration is wrong.</exception>
    public static string Render(BootstrapSettings settings, CancellationToken cancellationToken)
    {
        var (resources, sinks) = (new StaticResources(settings), new StatsSinks(settings));
        var parts = new BootstrapParts
        {
            Clusters = [.. resources.Clusters, .. sinks.Clusters],
            Listeners = resources.Listeners,
            Secrets = resources.Secrets,
            Sinks = sinks.Sinks,
            FlushInterval = sinks.FlushInterval,
            Stats = StatsTags.BuildConfig(settings),
            Tracing = settings.Keys.Object("envoy_tracing_json"),
        };
        return settings.Keys.Text(BootstrapTemplate.Key) is { Length: > 0 } template
            ? EnvoyJson.ToText(BootstrapTemplate.Render(template, settings, parts, cancellationToken))
            : EnvoyJson.ToText(BuildDocument(settings, parts)) + "\n";
    }

    private static JsonObject BuildDocument(BootstrapSettings settings, BootstrapParts parts) =>
        new JsonObject
        {
            ["admin"] = BuildAdmin(settings),
            ["node"] = BuildNode(settings),
            ["layered_runtime"] = With("layers", ToList(BaseLayer())),
            ["static_resources"] = new JsonObject
            {
                ["clusters"] = ToList(parts.Clusters.Prepend(BuildAgentCluster(settings))),
                ["listeners"] = ToList(parts.Listeners),
                ["secrets"] = ToList(parts.Secrets),
            }.WithoutAbsent(),
            ["stats_sinks"] = ToList(parts.Sinks),
            ["stats_config"] = parts.Stats,
            ["stats_flush_interval"] = parts.FlushInterval.Length > 0 ? parts.FlushInterval : null,
            ["tracing"] = parts.Tracing,
            ["dynamic_resources"] = BuildDynamicResources(settings.Token),
        }.WithoutAbsent();

    private static JsonObject BuildAdmin(BootstrapSettings settings)
    {
        var admin = settings.AdminLog is { } log
            ? With("access_log", ToList(log))
            : With("access_log_path", settings.AdminLogPath);
        admin["address"] = CreateAddress(settings.Admin);
        return admin;
    }

    private static JsonObject BuildNode(BootstrapSettings settings) =>
        new()
        {
            ["cluster"] = settings.Service,
            ["id"] = settings.ProxyId,
            ["metadata"] = new JsonObject
            {
                ["node_name"] = settings.Node.Length > 0 ? settings.Node : null,
                ["namespace"] = "default",
                ["partition"] = "default",
            }.WithoutAbsent(),
        };

    // The patterns for identities in intentions are larger than Envoy allows by default.
    private static JsonObject BaseLayer() =>
        new() { ["name"] = "base", ["static_layer"] = With("re2.max_program_size.error_level", 1_048_576) };

    private static JsonObject BuildAgentCluster(BootstrapSettings settings)
    {
        var agent = settings.Agent;
        return new JsonObject
        {
            ["name"] = AgentCluster,
            ["ignore_health_on_host_removal"] = false,
            ["connect_timeout"] = "1s",
            ["type"] = "STATIC",
            ["transport_socket"] = agent.CACertificates is { } pem ? BuildTls(pem) : null,
            ["http2_protocol_options"] = new JsonObject(),
            ["loadAssignment"] = BuildAssignment(
                AgentCluster,
                agent.Port is { } port ? CreateAddress(port) : BuildPipe(agent.SocketPath)
            ),
        }.WithoutAbsent();
    }

    /// <summary>
    /// Without a CA certificate there is no validation context, because Envoy exits if <c>trusted_ca</c> is empty.
    /// </summary>
    private static JsonObject BuildTls(string caCertificates) =>
        new()
        {
            ["name"] = "tls",
            ["typed_config"] = new JsonObject
            {
                ["@type"] = TypePrefix + "extensions.transport_sockets.tls.v3.UpstreamTlsContext",
                ["common_tls_context"] =
                    caCertificates.Length > 0
                        ? With("validation_context", With("trusted_ca", With("inline_string", caCertificates)))
                        : [],
            },
        };

    private static JsonObject BuildDynamicResources(string token)
    {
        // Without a timeout, Envoy is not ready until it has its listeners and clusters.
        static JsonObject Source() =>
            new()
            {
                ["ads"] = new JsonObject(),
                ["initial_fetch_timeout"] = "0s",
                ["resource_api_version"] = "V3",
            };

        return new JsonObject
        {
            ["lds_config"] = Source(),
            ["cds_config"] = Source(),
            ["ads_config"] = new JsonObject
            {
                ["api_type"] = "DELTA_GRPC",
                ["transport_api_version"] = "V3",
                ["grpc_services"] = new JsonObject
                {
                    ["initial_metadata"] = ToList(new JsonObject { ["key"] = "x-consul-token", ["value"] = token }),
                    ["envoy_grpc"] = With("cluster_name", AgentCluster),
                },
            },
        };
    }
}

/// <summary>
/// The parts that a proxy's <c>envoy_*</c> keys add to the default bootstrap or to a user's template.
/// </summary>
internal sealed record BootstrapParts
{
    public required IReadOnlyList<JsonObject> Clusters { get; init; }

    public required IReadOnlyList<JsonObject> Listeners { get; init; }

    public required IReadOnlyList<JsonObject> Secrets { get; init; }

    public required IReadOnlyList<JsonObject> Sinks { get; init; }

    /// <summary>Empty for Envoy's default.</summary>
    public required string FlushInterval { get; init; }

    public required JsonObject Stats { get; init; }

    public required JsonObject? Tracing { get; init; }
}
