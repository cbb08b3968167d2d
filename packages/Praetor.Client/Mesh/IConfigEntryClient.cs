using System.Text.Json.Nodes;

namespace Praetor.Client;

/// <summary>
/// Configuration entries of the mesh. They are JSON objects, so that reading and writing one keeps the fields of any
/// kind and version.
/// </summary>
/// <remarks>Every call can fail with a <see cref="PraetorException"/>.</remarks>
public interface IConfigEntryClient
{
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
}
