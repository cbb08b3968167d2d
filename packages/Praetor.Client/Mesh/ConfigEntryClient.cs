using System.Text.Json;
using System.Text.Json.Nodes;

namespace Praetor.Client;

internal sealed class ConfigEntryClient(ApiTransport transport) : IConfigEntryClient
{
    public Task<QueryResult<T?>> GetEntryAsync<T>(
        string name,
        QueryOptions? options,
        CancellationToken cancellationToken
    )
        where T : ConfigEntry, new() =>
        GetAsync(new T().Kind, name, options, cancellationToken)
            .SelectAsync(static it => it is null ? null : Decode<T>(it));

    public Task<QueryResult<IReadOnlyList<T>>> ListEntriesAsync<T>(
        QueryOptions? options,
        CancellationToken cancellationToken
    )
        where T : ConfigEntry, new() => ListAsync(new T().Kind, options, cancellationToken).SelectAsync(DecodeAll<T>);

    public Task<QueryResult<IReadOnlyList<ConfigEntry>>> ListAllEntriesAsync(
        QueryOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport
            .ListAsync(
                new ApiRequest(HttpMethod.Get, "config/", options),
                ApiJson.Default.JsonObjectArray,
                cancellationToken
            )
            .SelectAsync(DecodeAll<ConfigEntry>);

    public Task PutEntryAsync(ConfigEntry entry, RequestOptions? options, CancellationToken cancellationToken) =>
        PutAsync(entry.ToJson(), options, cancellationToken);

    public Task<bool> TryPutEntryAsync(
        ConfigEntry entry,
        ulong modifyIndex,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) => TryPutAsync(entry.ToJson(), modifyIndex, options, cancellationToken);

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

    public Task<bool> TryDeleteAsync(
        string kind,
        string name,
        ulong modifyIndex,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.ReadAsync(
            new ApiRequest(HttpMethod.Delete, "config/", options).For(kind).For(name).WithNumber("cas", modifyIndex),
            ApiJson.Default.Boolean,
            cancellationToken
        );

    private static IReadOnlyList<T> DecodeAll<T>(IReadOnlyList<JsonObject> entries)
        where T : ConfigEntry => [.. entries.Select(Decode<T>)];

    private static T Decode<T>(JsonObject entry)
        where T : ConfigEntry
    {
        try
        {
            return ApiJson.Required(ConfigEntry.FromJson(entry) as T);
        }
        catch (JsonException failure)
        {
            throw new PraetorUnreachableException(
                $"The agent's config entry cannot be read: {failure.Message}",
                failure
            );
        }
    }
}
