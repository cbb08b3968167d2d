using System.Globalization;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Agent.Telemetry;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Json;

namespace Praetor.Http.Agent;

/// <summary>Serves the agent's metrics at <c>/v1/agent/metrics</c>.</summary>
internal sealed class AgentMetricsEndpoints(ApiAgent agent)
{
    public const string PrometheusType = "text/plain; version=0.0.4; charset=utf-8";
    private const string PrometheusDisabled = "Prometheus is not enabled since its retention time is not positive";

    private static readonly byte[] LineEnd = "\n"u8.ToArray();

    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/agent/metrics", Scope.Global, "format", MetricsAsync) { Admission = Admission.Exempt },
            new("GET /v1/agent/metrics/stream", Scope.Global, "", StreamAsync),
        ];

    private async ValueTask MetricsAsync(ApiExchange exchange)
    {
        if (!await _permissions.MayAsync(exchange, AclResource.Agent, AclAccess.Read))
        {
            return;
        }

        if (!WantsPrometheus(exchange))
        {
            await exchange.RespondWithJsonAsync(agent.Agent.Telemetry.Latest(), Write);
        }
        else if (agent.Agent.Telemetry.PrometheusText() is { } text)
        {
            await exchange.RespondWithTextAsync(StatusCodes.Status200OK, text, PrometheusType);
        }
        else
        {
            // As in Consul, the status is 200, because client libraries raise an error for any other status.
            exchange.Headers["X-Consul-Reason"] = PrometheusDisabled;
            await exchange.RespondAsync(StatusCodes.Status200OK);
        }
    }

    /// <summary>
    /// Whether the <c>format</c> parameter or the <c>Accept</c> header requests the Prometheus format.
    /// </summary>
    private static bool WantsPrometheus(ApiExchange exchange)
    {
        if (exchange.Query.Get("format") == "prometheus")
        {
            return true;
        }

        foreach (var accepted in exchange.RequestHeaders.Accept.SelectMany(static it => (it ?? "").Split(',')))
        {
            var parts = accepted.Split(';', StringSplitOptions.TrimEntries);
            if (
                parts[0] == "application/openmetrics-text"
                || (parts[0] == "text/plain" && parts.Any(static it => it is "version=0.0.4" or "version=0.4.0"))
            )
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Sends the report of each interval when it has ended, until the client disconnects or the agent stops.
    /// </summary>
    private async ValueTask StreamAsync(ApiExchange exchange)
    {
        if (!await _permissions.MayAsync(exchange, AclResource.Agent, AclAccess.Read))
        {
            return;
        }

        var response = exchange.OpenResponse(StatusCodes.Status200OK, contentType: null);
        // The client gets the headers before the first interval has ended.
        await response.FlushAsync(exchange.Aborted);
        await _permissions.StreamAsync(exchange, ended => SendReportsAsync(exchange, response, ended));
    }

    private async ValueTask SendReportsAsync(ApiExchange exchange, Stream response, CancellationToken ended)
    {
        while (await agent.Agent.Telemetry.NextAsync(ended) is { } report)
        {
            await using (var json = new Utf8JsonWriter(response, GoJson.Pretty))
            {
                Write(json, report);
            }

            await response.WriteAsync(LineEnd, exchange.Aborted);
            await response.FlushAsync(exchange.Aborted);
        }
    }

    private static void Write(Utf8JsonWriter json, MetricReport report)
    {
        json.WriteStartObject();
        json.WriteString(
            "Timestamp",
            report.Began.ToString("yyyy-MM-dd HH:mm:ss '+0000 UTC'", CultureInfo.InvariantCulture)
        );
        json.WriteStartArray("Gauges");
        foreach (var gauge in report.Gauges)
        {
            json.WriteStartObject();
            json.WriteString("Name", gauge.Name);
            WriteNumber(json, "Value", gauge.Level);
            WriteLabels(json, gauge.Labels);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        // Consul also has this array, and always leaves it empty.
        json.WriteStartArray("Points");
        json.WriteEndArray();
        WriteTallies(json, "Counters", report.Counters, report.Length);
        WriteTallies(json, "Samples", report.Samples, report.Length);
        json.WriteEndObject();
    }

    private static void WriteTallies(
        Utf8JsonWriter json,
        string name,
        IReadOnlyList<TallyReading> readings,
        TimeSpan interval
    )
    {
        json.WriteStartArray(name);
        foreach (var reading in readings)
        {
            var tally = reading.Tally;
            json.WriteStartObject();
            json.WriteString("Name", reading.Name);
            json.WriteNumber("Count", tally.Count);
            WriteNumber(json, "Rate", tally.Sum / interval.TotalSeconds);
            WriteNumber(json, "Sum", tally.Sum);
            WriteNumber(json, "Min", tally.Min);
            WriteNumber(json, "Max", tally.Max);
            WriteNumber(json, "Mean", tally.Mean);
            WriteNumber(json, "Stddev", tally.StandardDeviation);
            WriteLabels(json, reading.Labels);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private static void WriteNumber(Utf8JsonWriter json, string name, double value)
    {
        json.WritePropertyName(name);
        JsonWrite.Real(json, value);
    }

    private static void WriteLabels(Utf8JsonWriter json, IReadOnlyList<KeyValuePair<string, string>> labels)
    {
        json.WriteStartObject("Labels");
        foreach (var (name, value) in labels)
        {
            json.WriteString(name, value);
        }

        json.WriteEndObject();
    }
}
