using System.Text.Json.Nodes;

namespace Praetor.Client;

/// <summary>
/// Config entries of the service mesh, as classes such as <see cref="ServiceDefaultsEntry"/> or as JSON objects. Both
/// forms keep the fields that this client does not know.
/// </summary>
/// <remarks>Every call can fail with a <see cref="PraetorException"/>.</remarks>
public interface IConfigEntryClient
{
    /// <summary>
    /// Reads a config entry. The value of the result is null if the config entry does not exist.
    /// <c>GET /v1/config/:kind/:name</c>.
    /// </summary>
    Task<QueryResult<T?>> GetEntryAsync<T>(
        string name,
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    )
        where T : ConfigEntry, new();

    /// <summary>Lists the config entries of one kind. <c>GET /v1/config/:kind</c>.</summary>
    Task<QueryResult<IReadOnlyList<T>>> ListEntriesAsync<T>(
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    )
        where T : ConfigEntry, new();

    /// <summary>
    /// Lists the config entries of all kinds. A kind without a class is an <see cref="UnknownConfigEntry"/>.
    /// <c>GET /v1/config/</c>.
    /// </summary>
    Task<QueryResult<IReadOnlyList<ConfigEntry>>> ListAllEntriesAsync(
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Creates or replaces the config entry with this kind and name. <c>PUT /v1/config</c>.</summary>
    Task PutEntryAsync(
        ConfigEntry entry,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Writes a config entry if the stored one still has this index, and otherwise returns false. With the index 0,
    /// the config entry must not exist. <c>PUT /v1/config?cas</c>.
    /// </summary>
    Task<bool> TryPutEntryAsync(
        ConfigEntry entry,
        ulong modifyIndex,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Reads an entry; the value of the result is null if it does not exist. <c>GET /v1/config/:kind/:name</c>.
    /// </summary>
    Task<QueryResult<JsonObject?>> GetAsync(
        string kind,
        string name,
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Lists the entries of a kind, such as <c>service-defaults</c>. <c>GET /v1/config/:kind</c>.</summary>
    Task<QueryResult<IReadOnlyList<JsonObject>>> ListAsync(
        string kind,
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Creates or replaces the entry with this <c>Kind</c> and <c>Name</c>. <c>PUT /v1/config</c>.</summary>
    Task PutAsync(JsonObject entry, RequestOptions? options = null, CancellationToken cancellationToken = default);

    /// <summary>
    /// Writes an entry if it still has this index (0: if it does not exist), and otherwise returns false.
    /// <c>PUT /v1/config?cas</c>.
    /// </summary>
    Task<bool> TryPutAsync(
        JsonObject entry,
        ulong modifyIndex,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Deletes an entry, if it exists. <c>DELETE /v1/config/:kind/:name</c>.</summary>
    Task DeleteAsync(
        string kind,
        string name,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Deletes a config entry if it still has this index, and otherwise returns false.
    /// <c>DELETE /v1/config/:kind/:name?cas</c>.
    /// </summary>
    Task<bool> TryDeleteAsync(
        string kind,
        string name,
        ulong modifyIndex,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );
}
