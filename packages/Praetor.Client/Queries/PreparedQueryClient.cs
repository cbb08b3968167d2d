namespace Praetor.Client;

internal sealed partial class PreparedQueryClient(ApiTransport transport) : IPreparedQueryClient
{
    public Task<string> CreateAsync(
        PreparedQuery query,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.CreateAsync(
            new ApiRequest(HttpMethod.Post, "query", options).WithJson(query, ApiJson.Default.PreparedQuery),
            cancellationToken
        );

    public Task UpdateAsync(
        string id,
        PreparedQuery query,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.SendAsync(
            new ApiRequest(HttpMethod.Put, "query/", options).For(id).WithJson(query, ApiJson.Default.PreparedQuery),
            cancellationToken
        );

    public Task<QueryResult<IReadOnlyList<PreparedQuery>>> ListAsync(
        QueryOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.ListAsync(
            new ApiRequest(HttpMethod.Get, "query", options),
            ApiJson.Default.PreparedQueryArray,
            cancellationToken
        );

    public Task<PreparedQueryResult> ExecuteAsync(
        string idOrName,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.ReadAsync(
            new ApiRequest(HttpMethod.Get, "query/", options).For(idOrName).For("execute"),
            ApiJson.Default.PreparedQueryResult,
            cancellationToken
        );

    public Task DeleteAsync(string id, RequestOptions? options, CancellationToken cancellationToken) =>
        transport.SendAsync(new ApiRequest(HttpMethod.Delete, "query/", options).For(id), cancellationToken);
}
