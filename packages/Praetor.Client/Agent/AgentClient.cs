using System.Text.Json;

namespace Praetor.Client;

internal sealed class AgentClient(ApiTransport transport) : IAgentClient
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

    public Task RegisterServiceAsync(
        ServiceRegistration service,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.SendAsync(
            new ApiRequest(HttpMethod.Put, "agent/service/register", options).WithJson(
                service,
                ApiJson.Default.ServiceRegistration
            ),
            cancellationToken
        );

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
}
