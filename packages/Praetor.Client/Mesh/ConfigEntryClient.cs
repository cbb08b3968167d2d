using System.Text.Json;
using System.Text.Json.Nodes;

namespace Praetor.Client;

public partial class ConfigEntryClient
{
    /// <summary>
    /// Reads a config entry. The value of the result is null if the config entry does not exist.
    /// <c>GET /v1/config/{kind}/{name}</c>.
    /// </summary>
    public virtual Task<QueryResult<T?>> GetAsync<T>(
        string name,
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    )
        where T : ConfigEntry =>
        Transport
            .FindAsync<JsonObject>(
                new ApiRequest(HttpMethod.Get, "config/", OptionRules.ConfigEntriesGet.Check(options))
                    .For(GetKind<T>())
                    .For(name)
                    .OrAbsent(),
                cancellationToken
            )
            .SelectAsync(static it => it is null ? null : Decode<T>(it));

    /// <summary>Lists the config entries of one kind. <c>GET /v1/config/{kind}</c>.</summary>
    public virtual Task<QueryResult<IReadOnlyList<T>>> ListAsync<T>(
        ListConfigEntriesOptions? options = null,
        CancellationToken cancellationToken = default
    )
        where T : ConfigEntry =>
        Transport
            .ListAsync<JsonObject>(
                new ApiRequest(HttpMethod.Get, "config/", OptionRules.ConfigEntriesList.Check(options)).For(
                    GetKind<T>()
                ),
                cancellationToken
            )
            .SelectAsync(DecodeAll<T>);

    /// <summary>
    /// Lists the config entries of all kinds. A kind without a class is an <see cref="UnknownConfigEntry"/>.
    /// <c>GET /v1/config/</c>.
    /// </summary>
    public virtual Task<QueryResult<IReadOnlyList<ConfigEntry>>> ListAllAsync(
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        Transport
            .ListAsync<JsonObject>(
                new ApiRequest(HttpMethod.Get, "config/", OptionRules.ConfigEntriesListAll.Check(options)),
                cancellationToken
            )
            .SelectAsync(DecodeAll<ConfigEntry>);

    /// <summary>Creates or replaces the config entry with this kind and name. <c>PUT /v1/config</c>.</summary>
    public virtual Task<WriteResult> PutAsync(
        ConfigEntry entry,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    ) => Transport.WriteAsync(CreateWrite(entry, OptionRules.ConfigEntriesPut.Check(options)), cancellationToken);

    /// <summary>
    /// Writes a config entry if the stored one still has its <see cref="ConfigEntry.ModifyIndex"/>, and otherwise
    /// returns false. With the index 0, the config entry must not exist. <c>PUT /v1/config?cas</c>.
    /// </summary>
    public virtual Task<ConditionalWriteResult> TryPutAsync(
        ConfigEntry entry,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        Transport.TryWriteAsync(
            CreateWrite(entry, OptionRules.ConfigEntriesTryPut.Check(options)).WithNumber("cas", entry.ModifyIndex),
            cancellationToken
        );

    /// <summary>
    /// Deletes a config entry if it still has this index, and otherwise returns false.
    /// <c>DELETE /v1/config/{kind}/{name}?cas</c>.
    /// </summary>
    public virtual Task<ConditionalWriteResult> TryDeleteAsync(
        string kind,
        string name,
        ulong modifyIndex,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        Transport.TryWriteAsync(
            new ApiRequest(HttpMethod.Delete, "config/", OptionRules.ConfigEntriesTryDelete.Check(options))
                .For(kind)
                .For(name)
                .WithNumber("cas", modifyIndex),
            cancellationToken
        );

    private static ApiRequest CreateWrite(ConfigEntry entry, RequestOptions? options) =>
        new ApiRequest(HttpMethod.Put, "config", options).WithJson(ApiRequest.Require(entry).ToJson());

    private static string GetKind<T>() =>
        ModelJson.Kinds.FirstOrDefault(it => it.Value == typeof(T)).Key
        ?? throw new NotSupportedException(
            $"{typeof(T).Name} is not the class of one kind. Call ListAllAsync instead."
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
            throw ApiJson.CreateUnreadableError(failure.Message, failure);
        }
    }
}
