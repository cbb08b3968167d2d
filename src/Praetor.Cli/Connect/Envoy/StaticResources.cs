using System.Text.Json.Nodes;
using Praetor.Cli.Connect.Proxies;
using static Praetor.Cli.Connect.Envoy.EnvoyJson;

namespace Praetor.Cli.Connect.Envoy;

/// <summary>
/// The static clusters, listeners and secrets of a bootstrap, except the agent's cluster. They include the user's
/// resources, and listeners that each expose one path of the admin interface.
/// </summary>
internal sealed class StaticResources
{
    private const string AdminCluster = "self_admin";
    private const string CertificateSecret = "prometheus_cert";
    private const string CASecret = "prometheus_validation_context";

    public StaticResources(BootstrapSettings settings)
    {
        var keys = settings.Keys;
        Clusters = keys.Objects("envoy_extra_static_clusters_json");
        Listeners = keys.Objects("envoy_extra_static_listeners_json");
        var admin = settings.Admin.Host switch
        {
            "0.0.0.0" => settings.Admin with { Host = HostAndPort.Loopback },
            "::" => settings.Admin with { Host = "::1" },
            _ => settings.Admin,
        };
        if (keys.Address(ProxyKeys.PrometheusAddress) is { } prometheus)
        {
            AddPrometheus(prometheus, settings.Prometheus, admin);
        }

        if (keys.Address(ProxyKeys.StatsAddress) is { } stats)
        {
            AddListener(
                "envoy_metrics",
                stats,
                BuildRoute(With("prefix", "/stats"), AdminCluster, admin, "/stats"),
                null
            );
        }

        if ((keys.Address("envoy_ready_bind_addr") ?? settings.Ready) is { } ready)
        {
            AddListener("envoy_ready", ready, BuildRoute(With("path", "/ready"), AdminCluster, admin, "/ready"), null);
        }
    }

    public List<JsonObject> Clusters { get; }

    public List<JsonObject> Listeners { get; }

    public List<JsonObject> Secrets { get; } = [];

    private void AddPrometheus(HostAndPort address, PrometheusSettings settings, HostAndPort admin)
    {
        var (cluster, backend) = settings.BackendPort is { } port
            ? ("prometheus_backend", new HostAndPort(HostAndPort.Loopback, port))
            : (AdminCluster, admin);
        var route = BuildRoute(With("path", settings.ScrapePath), cluster, backend, "/stats/prometheus");
        AddListener(
            "envoy_prometheus_metrics",
            address,
            route,
            settings.CertificateFile.Length > 0 ? AddTls(settings) : null
        );
    }

    /// <summary>Adds the secrets, and returns the transport socket that uses them.</summary>
    private JsonObject AddTls(PrometheusSettings settings)
    {
        var certificate = new JsonObject
        {
            ["certificateChain"] = With("filename", settings.CertificateFile),
            ["privateKey"] = With("filename", settings.KeyFile),
        };
        var caCertificates =
            settings.CAFile.Length > 0
                ? With("trustedCa", With("filename", settings.CAFile))
                : With("watchedDirectory", With("path", settings.CADirectory));
        Secrets.Add(new JsonObject { ["name"] = CertificateSecret, ["tlsCertificate"] = certificate });
        Secrets.Add(new JsonObject { ["name"] = CASecret, ["validationContext"] = caCertificates });
        return new JsonObject
        {
            ["name"] = "tls",
            ["typedConfig"] = new JsonObject
            {
                ["@type"] = TypePrefix + "extensions.transport_sockets.tls.v3.DownstreamTlsContext",
                ["commonTlsContext"] = new JsonObject
                {
                    ["tlsCertificateSdsSecretConfigs"] = ToList(With("name", CertificateSecret)),
                    ["validationContextSdsSecretConfig"] = With("name", CASecret),
                },
            },
        };
    }

    /// <summary>
    /// Builds a route, and adds its cluster if that is missing. Envoy rejects duplicate cluster names.
    /// </summary>
    private JsonObject BuildRoute(JsonObject match, string cluster, HostAndPort backend, string rewrite)
    {
        if (!Clusters.Exists(it => it["name"]?.ToString() == cluster))
        {
            Clusters.Add(
                new JsonObject
                {
                    ["name"] = cluster,
                    ["ignore_health_on_host_removal"] = false,
                    ["connect_timeout"] = "5s",
                    ["type"] = "STATIC",
                    ["http_protocol_options"] = new JsonObject(),
                    ["loadAssignment"] = BuildAssignment(cluster, CreateAddress(backend)),
                }
            );
        }

        return new JsonObject
        {
            ["match"] = match,
            ["route"] = new JsonObject { ["cluster"] = cluster, ["prefix_rewrite"] = rewrite },
        };
    }

    private void AddListener(string name, HostAndPort address, JsonObject route, JsonObject? tls)
    {
        var chain = new JsonObject { ["filters"] = ToList(BuildHttpFilter(name, route)), ["transportSocket"] = tls };
        Listeners.Add(
            new JsonObject
            {
                ["name"] = $"{name}_listener",
                ["address"] = CreateAddress(address),
                ["filter_chains"] = ToList(chain.WithoutAbsent()),
            }
        );
    }

    private static JsonObject BuildHttpFilter(string name, JsonObject route)
    {
        var notFound = new JsonObject { ["match"] = With("prefix", "/"), ["direct_response"] = With("status", 404) };
        var host = new JsonObject
        {
            ["name"] = AdminCluster,
            ["domains"] = ToList((JsonNode)"*"),
            ["routes"] = ToList(route, notFound),
        };
        var router = new JsonObject
        {
            ["name"] = "envoy.filters.http.router",
            ["typedConfig"] = With("@type", TypePrefix + "extensions.filters.http.router.v3.Router"),
        };
        return new JsonObject
        {
            ["name"] = "envoy.filters.network.http_connection_manager",
            ["typedConfig"] = new JsonObject
            {
                ["@type"] = TypePrefix + "extensions.filters.network.http_connection_manager.v3.HttpConnectionManager",
                ["stat_prefix"] = name,
                ["codec_type"] = "HTTP1",
                ["route_config"] = new JsonObject { ["name"] = "self_admin_route", ["virtual_hosts"] = ToList(host) },
                ["http_filters"] = ToList(router),
            },
        };
    }
}
