using System.Globalization;
using System.Text;

namespace Praetor.Client;

public partial class AgentClient
{
    /// <summary>
    /// Reads an instance of this agent. The value of the result is null if the agent has no such instance. The index
    /// of the result is a hash of the instance, so it does not always increase. <c>GET /v1/agent/service/{id}</c>.
    /// </summary>
    public virtual async Task<QueryResult<ServiceInstance?>> GetServiceAsync(
        string id,
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        var request = new ApiRequest(HttpMethod.Get, "agent/service/", OptionRules.AgentGetService.Check(options))
            .For(id)
            .OrNotFound();
        var found = await Transport
            .FindAsync<ServiceInstance>(request with { IndexIsHash = true }, cancellationToken)
            .ConfigureAwait(false);
        var hasHash = ulong.TryParse(
            found.Value?.ContentHash,
            NumberStyles.HexNumber,
            CultureInfo.InvariantCulture,
            out var hash
        );
        return hasHash ? found.WithIndex(hash) : found;
    }

    /// <summary>
    /// Yields each new log line of the agent until you stop the enumeration. The timeout applies only until the agent
    /// begins to respond. <c>GET /v1/agent/monitor</c>.
    /// </summary>
    public virtual IAsyncEnumerable<string> StreamLogsAsync(
        StreamLogsOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        Transport.StreamAsync(
            new ApiRequest(HttpMethod.Get, "agent/monitor", OptionRules.AgentStreamLogs.Check(options)),
            static bytes => bytes.Span.IndexOf((byte)'\n') + 1,
            static line => Encoding.UTF8.GetString(line.Span).TrimEnd(),
            cancellationToken
        );

    /// <summary>
    /// Yields the agent's metrics at the end of each interval until you stop the enumeration. The timeout applies only
    /// until the agent begins to respond. <c>GET /v1/agent/metrics/stream</c>.
    /// </summary>
    public virtual IAsyncEnumerable<AgentMetrics> StreamMetricsAsync(
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        Transport.StreamAsync(
            new ApiRequest(HttpMethod.Get, "agent/metrics/stream", OptionRules.AgentStreamMetrics.Check(options)),
            ApiStreams.MeasureJson,
            static json => ApiJson.Decode<AgentMetrics>(json.Span),
            cancellationToken
        );
}
