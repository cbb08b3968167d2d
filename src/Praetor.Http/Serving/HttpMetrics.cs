using System.Diagnostics.Metrics;
using Microsoft.AspNetCore.Http;
using Praetor.Http.Exchanges;
using Praetor.Http.Routing;

namespace Praetor.Http.Serving;

/// <summary>Measurements of the HTTP API. From any thread.</summary>
internal sealed class HttpMetrics : IDisposable
{
    // Consul counts requests only for these paths.
    private static readonly string[] Counted =
    [
        "/v1/catalog/datacenters",
        "/v1/catalog/deregister",
        "/v1/catalog/gateway-services/",
        "/v1/catalog/node-services/",
        "/v1/catalog/node/",
        "/v1/catalog/nodes",
        "/v1/catalog/register",
        "/v1/catalog/service/",
        "/v1/catalog/services",
    ];

    private readonly Meter _meter;
    private readonly KeyValuePair<string, object?> _node;
    private readonly Histogram<double> _responseTime;
    private readonly Dictionary<string, RequestCounts> _counts = new(StringComparer.Ordinal);

    /// <param name="meters">Null: nothing is reported.</param>
    /// <param name="node">The agent's name.</param>
    public HttpMetrics(IMeterFactory? meters, string node)
    {
        const string Name = "praetor.http";
        _meter = meters?.Create(Name) ?? new Meter(Name);
        _node = KeyValuePair.Create<string, object?>("node", node);
        _responseTime = _meter.CreateHistogram<double>(
            "api.http",
            "s",
            "How long an HTTP request took, by method and path. The time includes the wait of blocking queries"
        );
        foreach (var path in Counted)
        {
            _counts[path] = GetCounts(path);
        }
    }

    /// <summary>Records the duration and outcome of a request.</summary>
    public void RecordResponse(ApiExchange exchange, Route route, TimeSpan took)
    {
        _responseTime.Record(
            took.TotalSeconds,
            KeyValuePair.Create<string, object?>("method", Known(exchange.Method)),
            KeyValuePair.Create<string, object?>("path", route.Label)
        );
        if (_counts.TryGetValue(route.Pattern, out var counts))
        {
            counts.Requests.Add(1, _node);
            if (exchange.Status < StatusCodes.Status400BadRequest)
            {
                counts.Successes.Add(1, _node);
            }
            else
            {
                counts.Errors.Add(1, _node);
                counts.ApiErrors?.Add(1, _node);
            }
        }
    }

    /// <summary>
    /// Maps unknown methods to <c>OTHER</c>, so that clients cannot create arbitrary metric series or span names.
    /// </summary>
    public static string Known(string method) =>
        method is "GET" or "PUT" or "POST" or "DELETE" or "HEAD" or "OPTIONS" or "PATCH" ? method : "OTHER";

    public void Dispose() => _meter.Dispose();

    private RequestCounts GetCounts(string path)
    {
        var name = path switch
        {
            "/v1/catalog/service/" => "catalog_service_nodes",
            "/v1/catalog/node/" => "catalog_node_services",
            "/v1/catalog/node-services/" => "catalog_node_service_list",
            _ => path["/v1/".Length..].TrimEnd('/').Replace('/', '_').Replace('-', '_'),
        };
        return new RequestCounts(
            Count($"client.api.{name}", $"Requests for {path}"),
            Count($"client.api.success.{name}", $"Completed requests for {path}"),
            Count($"client.rpc.error.{name}", $"Requests for {path} that ended with an error"),
            // Consul has a second name for this one alone.
            name == "catalog_service_nodes"
                ? Count($"client.api.error.{name}", $"Requests for {path} that ended with an error")
                : null
        );

        Counter<long> Count(string metric, string description) =>
            _meter.CreateCounter<long>(metric, "{request}", description);
    }

    private sealed record RequestCounts(
        Counter<long> Requests,
        Counter<long> Successes,
        Counter<long> Errors,
        Counter<long>? ApiErrors
    );
}
