using System.Text.Json.Nodes;
using Praetor.Cli.Connect.Proxies;
using Praetor.Cli.Running;
using Praetor.Foundation.Text;
using Praetor.Model.Proxies;
using static Praetor.Cli.Connect.Envoy.EnvoyJson;

namespace Praetor.Cli.Connect.Envoy;

/// <summary>Where Envoy pushes its metrics, and how often.</summary>
internal sealed class StatsSinks
{
    private const string CollectorCluster = "consul_telemetry_collector_loopback";

    public StatsSinks(BootstrapSettings settings)
    {
        var keys = settings.Keys;
        AddStatsd(settings, "envoy_statsd_url", "statsd", "StatsdSink");
        AddStatsd(settings, "envoy_dogstatsd_url", "dog_statsd", "DogStatsdSink");
        Sinks.AddRange(keys.Objects("envoy_extra_stats_sinks_json"));
        FlushInterval = keys.Text("envoy_stats_flush_interval");

        if (TelemetrySocket.GetDirectory(keys.Text) is { } directory)
        {
            // The interval applies to all sinks, so the collector's default must not slow down the other sinks.
            FlushInterval = FlushInterval.Length == 0 && Sinks.Count == 0 ? "60s" : FlushInterval;
            AddCollector(TelemetrySocket.BuildPath(directory, settings.ProxyId));
        }
    }

    public List<JsonObject> Sinks { get; } = [];

    /// <summary>The static clusters that the sinks send to.</summary>
    public List<JsonObject> Clusters { get; } = [];

    /// <summary>Empty for Envoy's default.</summary>
    public string FlushInterval { get; }

    private void AddStatsd(BootstrapSettings settings, string key, string name, string type)
    {
        var written = settings.Keys.Text(key);
        if (written.Length == 0)
        {
            return;
        }

        // The error does not show the expanded text: the author of the key may have named a variable with a secret.
        var address = Expand(written, settings.Environment).Split("://", 2) switch
        {
            ["udp", var rest]
                when HostAndPort.Parse(rest.Split('/')[0]) is { Host.Length: > 0 } port
                    && !rest.Contains('$', StringComparison.Ordinal) => CreateAddress(port),
            ["unix", { Length: > 0 } path] => BuildPipe(path),
            _ => throw new CommandException(
                $"Invalid {key} {GoQuote.Quote(written)}: expected udp://ip:port or unix://path, with no other variable than HOST_IP"
            ),
        };
        Sinks.Add(
            new JsonObject
            {
                ["name"] = $"envoy.stat_sinks.{name}",
                ["typedConfig"] = new JsonObject
                {
                    ["@type"] = $"{TypePrefix}config.metrics.v3.{type}",
                    ["address"] = address,
                },
            }
        );
    }

    /// <summary>
    /// Any variable may supply the whole URL. Inside a URL, only HOST_IP is expanded, so that the key's author cannot
    /// send a secret to a host of their choice.
    /// </summary>
    private static string Expand(string url, Func<string, string?> environment) =>
        url is ['$', .. var name]
            ? environment(name.Trim('{', '}')) ?? ""
            : url.Replace("${HOST_IP}", "$HOST_IP", StringComparison.Ordinal)
                .Replace("$HOST_IP", environment("HOST_IP"), StringComparison.Ordinal);

    private void AddCollector(string socket)
    {
        Sinks.Add(
            new JsonObject
            {
                ["name"] = "envoy.stat_sinks.metrics_service",
                ["typed_config"] = new JsonObject
                {
                    ["@type"] = TypePrefix + "config.metrics.v3.MetricsServiceConfig",
                    ["transport_api_version"] = "V3",
                    ["grpc_service"] = With("envoy_grpc", With("cluster_name", CollectorCluster)),
                    ["emit_tags_as_labels"] = true,
                },
            }
        );
        Clusters.Add(
            new JsonObject
            {
                ["name"] = CollectorCluster,
                ["type"] = "STATIC",
                ["http2_protocol_options"] = new JsonObject(),
                ["loadAssignment"] = BuildAssignment(CollectorCluster, BuildPipe(socket)),
            }
        );
    }
}
