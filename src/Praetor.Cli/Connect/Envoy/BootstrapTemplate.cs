using System.Globalization;
using System.Text.Json.Nodes;
using Praetor.Cli.Connect.Proxies;
using Praetor.Cli.Running;
using Praetor.Model.Proxies;
using Praetor.Templates;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Cli.Connect.Envoy;

/// <summary>A user's own bootstrap, as a Go template. docs/howto/run-envoy.md lists its fields.</summary>
internal static class BootstrapTemplate
{
    public const string Key = "envoy_bootstrap_json_tpl";

    // A bootstrap has about a hundred template actions. The limit makes an endless loop fail instead of hanging.
    private static readonly TemplateOptions Options = new() { Name = "bootstrap", StepsMax = 1_000_000 };

    /// <exception cref="CommandException">The template fails, or its output is not a JSON object.</exception>
    public static JsonObject Render(
        string template,
        BootstrapSettings settings,
        BootstrapParts parts,
        CancellationToken cancellationToken
    )
    {
        var fields = ListFields(settings, parts).ToList();
        var grpc = CreateStruct(
            "envoy.GRPC",
            fields.FindAll(static it => it.Name is "AgentAddress" or "AgentPort" or "AgentTLS" or "AgentSocket")
        );
        fields.Add(("GRPC", grpc.Type, grpc));
        try
        {
            var output = Template
                .Parse(template, new FunctionSet(), Options)
                .Execute(CreateStruct("envoy.BootstrapTplArgs", fields), cancellationToken);
            return ProxyKeys.ParseJson($"the output of {Key}", () => UserJson.ParseObject(output));
        }
        catch (TemplateException wrong)
        {
            throw new CommandException($"Invalid {Key}: {wrong.Message}");
        }
    }

    private static GoStruct CreateStruct(string name, List<(string Name, GoType Type, object Value)> fields) =>
        new(
            new GoType(name, GoKind.Struct) { Fields = [.. fields.Select(static it => new GoField(it.Name, it.Type))] },
            [.. fields.Select(static it => it.Value)]
        );

    private static IEnumerable<(string Name, GoType Type, object Value)> ListFields(
        BootstrapSettings settings,
        BootstrapParts parts
    )
    {
        // Templates put these values in quotes. Escaping prevents a registration from injecting JSON into the
        // operator's template.
        foreach (var (name, text) in ListTexts(settings).Append(("StatsFlushInterval", parts.FlushInterval)))
        {
            yield return (name, GoType.String, EnvoyJson.ToText(text ?? "")[1..^1]);
        }

        yield return ("StaticClustersJSON", GoType.String, Joined(parts.Clusters));
        yield return ("StaticListenersJSON", GoType.String, Joined(parts.Listeners));
        yield return ("StaticSecretsJSON", GoType.String, Joined(parts.Secrets));
        yield return ("StatsSinksJSON", GoType.String, Joined(parts.Sinks));
        yield return ("StatsConfigJSON", GoType.String, EnvoyJson.ToText(parts.Stats));
        yield return (
            "TracingConfigJSON",
            GoType.String,
            parts.Tracing is { } tracing ? EnvoyJson.ToText(tracing) : ""
        );
        yield return ("AgentTLS", GoType.Bool, settings.Agent.CACertificates is not null);
        var logs = new GoList(GoType.StringList, settings.AdminLog is { } log ? [EnvoyJson.ToText(log)] : null);
        yield return ("AdminAccessLogConfig", GoType.StringList, logs);
    }

    private static (string Name, string? Text)[] ListTexts(BootstrapSettings settings) =>
        [
            ("ProxyCluster", settings.Service),
            ("ProxySourceService", settings.Service),
            ("ProxyID", settings.ProxyId),
            ("NodeName", settings.Node),
            ("Namespace", ""),
            ("Partition", ""),
            ("Datacenter", settings.Datacenter),
            ("Token", settings.Token),
            ("LocalAgentClusterName", Bootstrap.AgentCluster),
            ("AgentAddress", settings.Agent.Port?.Host),
            ("AgentPort", settings.Agent.Port?.Port.ToString(CultureInfo.InvariantCulture)),
            ("AgentSocket", settings.Agent.SocketPath),
            ("AgentCAPEM", settings.Agent.CACertificates),
            ("AdminAccessLogPath", settings.AdminLogPath),
            ("AdminBindAddress", settings.Admin.Host),
            ("AdminBindPort", settings.Admin.Port.ToString(CultureInfo.InvariantCulture)),
            ("PrometheusBackendPort", settings.Prometheus.BackendPort?.ToString(CultureInfo.InvariantCulture)),
            ("PrometheusScrapePath", settings.Prometheus.ScrapePath),
            ("PrometheusCAFile", settings.Prometheus.CAFile),
            ("PrometheusCAPath", settings.Prometheus.CADirectory),
            ("PrometheusCertFile", settings.Prometheus.CertificateFile),
            ("PrometheusKeyFile", settings.Prometheus.KeyFile),
        ];

    private static string Joined(IEnumerable<JsonNode> objects) => string.Join(",\n", objects.Select(EnvoyJson.ToText));
}
