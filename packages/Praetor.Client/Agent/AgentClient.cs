using System.Globalization;
using System.Text;
using System.Text.Json;

namespace Praetor.Client;

internal sealed partial class AgentClient(ApiTransport transport) : IAgentClient
{
    public Task<IReadOnlyDictionary<string, ServiceInstance>> ListServicesAsync(
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.ReadAsync(
            new ApiRequest(HttpMethod.Get, "agent/services", options),
            ApiJson.Default.IReadOnlyDictionaryStringServiceInstance,
            cancellationToken
        );

    public async Task<QueryResult<ServiceInstance?>> GetServiceAsync(
        string serviceId,
        QueryOptions? options,
        CancellationToken cancellationToken
    )
    {
        var request = new ApiRequest(HttpMethod.Get, "agent/service/", options).For(serviceId).OrNotFound();
        var found = await transport
            .FindAsync(request with { IndexIsHash = true }, ApiJson.Default.ServiceInstance, cancellationToken)
            .ConfigureAwait(false);
        return ulong.TryParse(
            found.Value?.ContentHash,
            NumberStyles.HexNumber,
            CultureInfo.InvariantCulture,
            out var hash
        )
            ? found with
            {
                Index = hash,
            }
            : found;
    }

    public Task RegisterServiceAsync(
        ServiceRegistration service,
        RequestOptions? options,
        CancellationToken cancellationToken
    )
    {
        if (service is { HasConnect: true, SidecarUpstreams: not null })
        {
            throw new ArgumentException("Set either Connect or SidecarUpstreams, but not both.", nameof(service));
        }

        return transport.SendAsync(
            new ApiRequest(HttpMethod.Put, "agent/service/register", options)
                .WithFlag("replace-existing-checks", service.ReplaceExistingChecks)
                .WithJson(service, ApiJson.Default.ServiceRegistration),
            cancellationToken
        );
    }

    public Task DeregisterServiceAsync(
        string serviceId,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.SendAsync(
            new ApiRequest(HttpMethod.Put, "agent/service/deregister/", options).For(serviceId),
            cancellationToken
        );

    public Task SetMaintenanceAsync(
        string serviceId,
        bool enable,
        string? reason,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.SendAsync(
            new ApiRequest(HttpMethod.Put, "agent/service/maintenance/", options)
                .For(serviceId)
                .With("enable", enable ? "true" : "false")
                .With("reason", reason),
            cancellationToken
        );

    public Task RegisterCheckAsync(
        CheckDefinition check,
        string? serviceId,
        RequestOptions? options,
        CancellationToken cancellationToken
    )
    {
        var body =
            JsonSerializer.SerializeToNode(check, ApiJson.Default.CheckDefinition)?.AsObject()
            ?? throw new ArgumentNullException(nameof(check));
        // This endpoint has another name for the ID.
        body.Remove(nameof(check.CheckId));
        (body["ID"], body["ServiceID"]) = (check.CheckId, serviceId);
        return transport.SendAsync(
            new ApiRequest(HttpMethod.Put, "agent/check/register", options).WithJson(body, ApiJson.Default.JsonObject),
            cancellationToken
        );
    }

    public Task DeregisterCheckAsync(string checkId, RequestOptions? options, CancellationToken cancellationToken) =>
        transport.SendAsync(
            new ApiRequest(HttpMethod.Put, "agent/check/deregister/", options).For(checkId),
            cancellationToken
        );

    public Task UpdateCheckAsync(
        string checkId,
        CheckStatus status,
        string? output,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.SendAsync(
            new ApiRequest(HttpMethod.Put, "agent/check/update/", options)
                .For(checkId)
                .WithJson(new(status, output), ApiJson.Default.CheckUpdate),
            cancellationToken
        );

    public IAsyncEnumerable<string> StreamLogsAsync(
        string? level,
        bool json,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.StreamAsync(
            new ApiRequest(HttpMethod.Get, "agent/monitor", options).With("loglevel", level).WithFlag("logjson", json),
            static bytes => bytes.Span.IndexOf((byte)'\n') + 1,
            static line => Encoding.UTF8.GetString(line.Span).TrimEnd(),
            cancellationToken
        );

    public IAsyncEnumerable<AgentMetrics> StreamMetricsAsync(
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.StreamAsync(
            new ApiRequest(HttpMethod.Get, "agent/metrics/stream", options),
            ApiStreams.LengthOfJson,
            static json => ApiJson.Decode(json.Span, ModelJson.Default.AgentMetrics),
            cancellationToken
        );
}
