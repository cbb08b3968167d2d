namespace Praetor.Client;

/// <summary>
/// Prepared queries: stored searches for healthy instances, which can fail over to other datacenters.
/// </summary>
/// <remarks>Every call can fail with a <see cref="PraetorException"/>.</remarks>
public partial interface IPreparedQueryClient
{
    /// <summary>Stores a query, and returns its ID. <c>POST /v1/query</c>.</summary>
    Task<string> CreateAsync(
        PreparedQuery query,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Replaces the whole query with this ID. <c>PUT /v1/query/:id</c>.</summary>
    Task UpdateAsync(
        string id,
        PreparedQuery query,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Lists the queries that the token may read. <c>GET /v1/query</c>.</summary>
    Task<QueryResult<IReadOnlyList<PreparedQuery>>> ListAsync(
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Runs a query; fails with status 404 if there is none. <c>GET /v1/query/:id/execute</c>.</summary>
    Task<PreparedQueryResult> ExecuteAsync(
        string idOrName,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Deletes a query. <c>DELETE /v1/query/:id</c>.</summary>
    Task DeleteAsync(string id, RequestOptions? options = null, CancellationToken cancellationToken = default);
}
