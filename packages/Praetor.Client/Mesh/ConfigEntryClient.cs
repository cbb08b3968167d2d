using System.Text.Json.Nodes;

namespace Praetor.Client;

internal sealed class ConfigEntryClient(ApiTransport transport) : IConfigEntryClient
{
    public async Task<QueryResult<JsonObject?>> GetAsync(
        string kind,
        string name,
        QueryOptions? options,
        CancellationToken cancellationToken
    )
    {
        var response = await transport
            .SendAsync(
                new ApiRequest(HttpMethod.Get, "config/", options).For(kind).For(name).OrAbsent(),
                cancellationToken
            )
            .ConfigureAwait(false);
        return response.With(
            response.Value is null ? null : ApiJson.Decode(response.Value, ApiJson.Default.JsonObject)
        );
    }

    public Task<QueryResult<IReadOnlyList<JsonObject>>> ListAsync(
        string kind,
        QueryOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.ListAsync(
            new ApiRequest(HttpMethod.Get, "config/", options).For(kind),
            ApiJson.Default.JsonObjectArray,
            cancellationToken
        );

    public Task PutAsync(JsonObject entry, RequestOptions? options, CancellationToken cancellationToken) =>
        transport.SendAsync(
            new ApiRequest(HttpMethod.Put, "config", options).WithJson(entry, ApiJson.Default.JsonObject),
            cancellationToken
        );

    public Task<bool> TryPutAsync(
        JsonObject entry,
        ulong modifyIndex,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.ReadAsync(
            new ApiRequest(HttpMethod.Put, "config", options)
                .With("cas", $"{modifyIndex}")
                .WithJson(entry, ApiJson.Default.JsonObject),
            ApiJson.Default.Boolean,
            cancellationToken
        );

    public Task DeleteAsync(string kind, string name, RequestOptions? options, CancellationToken cancellationToken) =>
        transport.SendAsync(
            new ApiRequest(HttpMethod.Delete, "config/", options).For(kind).For(name),
            cancellationToken
        );
}
