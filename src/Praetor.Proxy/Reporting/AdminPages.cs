using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Microsoft.AspNetCore.Http;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Reporting;

/// <summary>
/// The pages on which an operator and a monitor read the state of the proxies of a process. They change nothing.
/// </summary>
internal sealed class AdminPages(IReadOnlyList<RunningProxy> proxies, TrafficMetrics metrics)
{
    private static readonly JsonSerializerOptions Indented = new() { WriteIndented = true };

    /// <summary><c>/ready</c> alone: for the check of an ingress gateway, whose port any client reaches.</summary>
    public Task ServeReadinessAsync(HttpContext context)
    {
        if (context.Request.Path != "/ready")
        {
            return RespondAsync(context, 404, "");
        }

        if (proxies.Select(static it => it.FaultOf()).OfType<string>().ToList() is { Count: > 0 } faults)
        {
            return RespondAsync(context, 503, string.Join('\n', faults) + "\n");
        }

        return RespondAsync(context, 200, "LIVE\n");
    }

    /// <summary>Also <c>/metrics</c>, under Envoy's name too.</summary>
    public Task ServeMetricsAsync(HttpContext context) =>
        context.Request.Path.Value is "/metrics" or "/stats/prometheus"
            ? RespondAsync(context, 200, metrics.Text(proxies.Sum(static it => it.Connections.All.Count())))
            : ServeReadinessAsync(context);

    /// <summary>
    /// Also <c>/config</c>, and a list of the pages. A web page that points its own name at the loopback address gets
    /// nothing.
    /// </summary>
    public Task ServeAllAsync(HttpContext context)
    {
        if (context.Request.Host.Host != "localhost" && !IPAddress.TryParse(context.Request.Host.Host, out _))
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
    /// Any user of the machine can read the page. Routes may set credentials as headers, and a set of keys may have
    /// secret ones.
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
