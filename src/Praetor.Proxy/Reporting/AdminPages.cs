using System.Text.Json;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Network;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Reporting;

/// <summary>The read-only admin pages, which show the state of the process's proxies.</summary>
internal sealed class AdminPages(IReadOnlyList<RunningProxy> proxies, TrafficMetrics metrics)
{
    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    /// <summary>Serves only <c>/ready</c>, for an ingress gateway's check port, which any client can reach.</summary>
    public Task ServeReadinessAsync(HttpContext context)
    {
        if (context.Request.Path != "/ready")
        {
            return RespondAsync(context, 404, "");
        }

        if (proxies.Select(static it => it.Validate()).OfType<string>().ToList() is { Count: > 0 } faults)
        {
            return RespondAsync(context, 503, string.Join('\n', faults) + "\n");
        }

        return RespondAsync(context, 200, "LIVE\n");
    }

    /// <summary>Serves <c>/ready</c>, <c>/metrics</c> and Envoy's <c>/stats/prometheus</c>.</summary>
    public Task ServeMetricsAsync(HttpContext context) =>
        context.Request.Path.Value is "/metrics" or "/stats/prometheus"
            ? RespondAsync(context, 200, metrics.Text(proxies.Sum(static it => it.Connections.All.Count())))
            : ServeReadinessAsync(context);

    /// <summary>
    /// Serves all pages, including <c>/config</c> and an index. It checks the Host header to prevent DNS rebinding.
    /// </summary>
    public Task ServeAllAsync(HttpContext context)
    {
        if (context.Request.Host.Host != "localhost" && !IPText.TryParseHost(context.Request.Host.Host, out _))
        {
            return RespondAsync(context, 403, "Use localhost or an IP address.\n");
        }

        if (context.Request.Path == "/config")
        {
            return RespondAsync(context, 200, Configuration().ToJsonString(Indented) + "\n", "application/json");
        }

        if (context.Request.Path == "/")
        {
            return RespondAsync(
                context,
                200,
                "/ready    200 if all listeners are open, "
                    + "otherwise the reason\n/config   the active xDS resources\n/metrics  metrics in Prometheus format\n"
            );
        }

        return ServeMetricsAsync(context);
    }

    private static Task RespondAsync(
        HttpContext context,
        int status,
        string text,
        string type = "text/plain; charset=utf-8"
    )
    {
        (context.Response.StatusCode, context.Response.ContentType) = (status, type);
        return context.Response.WriteAsync(text, context.RequestAborted);
    }

    private JsonObject Configuration()
    {
        var (all, json) = (
            new JsonObject(),
            new JsonFormatter(JsonFormatter.Settings.Default.WithTypeRegistry(ResourceReader.Types))
        );
        foreach (var proxy in proxies)
        {
            var types = (JsonObject)(all[proxy.Id] = new JsonObject());
            foreach (
                var ((type, name), held) in proxy.Tables.Held.OrderBy(static it => $"{it.Key}", StringComparer.Ordinal)
            )
            {
                (types[type.Split('.')[^1]] ??= new JsonObject())[name] = held.Message is null
                    ? new JsonObject { ["rejected"] = held.Fault }
                    : WithoutSecrets(
                        JsonNode.Parse(json.Format(held.Message), documentOptions: new() { MaxDepth = 512 })
                    );
            }
        }

        return all;
    }

    /// <summary>
    /// Redacts secrets, because any user of the host can read the page. Routes may set credentials in headers, and a
    /// JWKS may contain secret keys.
    /// </summary>
    private static JsonNode? WithoutSecrets(JsonNode? node)
    {
        foreach (var (name, value) in (node as JsonObject)?.ToList() ?? [])
        {
            if (name is "privateKey" or "localJwks" || (name == "value" && node?["key"] is not null))
            {
                node?[name] = "[redacted]";
            }
            else
            {
                WithoutSecrets(value);
            }
        }

        (node as JsonArray)?.ToList().ForEach(static item => WithoutSecrets(item));
        return node;
    }
}
