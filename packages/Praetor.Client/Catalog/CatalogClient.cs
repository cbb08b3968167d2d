namespace Praetor.Client;

internal sealed partial class CatalogClient(ApiTransport transport) : ICatalogClient
{
    public Task<QueryResult<IReadOnlyList<string>>> ListDatacentersAsync(
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.ListAsync(
            new ApiRequest(HttpMethod.Get, "catalog/datacenters", options),
            ApiJson.Default.StringArray,
            cancellationToken
        );

    public Task<QueryResult<IReadOnlyList<CatalogNode>>> ListNodesAsync(
        QueryOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.ListAsync(
            new ApiRequest(HttpMethod.Get, "catalog/nodes", options),
            ApiJson.Default.CatalogNodeArray,
            cancellationToken
        );

    public async Task<QueryResult<IReadOnlyDictionary<string, string[]>>> ListServicesAsync(
        QueryOptions? options,
        CancellationToken cancellationToken
    )
    {
        var response = await transport
            .SendAsync(new ApiRequest(HttpMethod.Get, "catalog/services", options), cancellationToken)
            .ConfigureAwait(false);
        return response.With(ApiJson.Decode(response.Value, ApiJson.Default.IReadOnlyDictionaryStringStringArray));
    }

    public Task RegisterAsync(
        CatalogNode node,
        ServiceInstance service,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        ApplyRegistrationAsync(
            new()
            {
                Id = node.Id,
                Node = node.Name,
                Address = node.Address,
                TaggedAddresses = node.TaggedAddresses,
                NodeMeta = node.Meta,
                Locality = node.Locality,
                Service = service,
            },
            options,
            cancellationToken
        );

    public Task DeregisterServiceAsync(
        string node,
        string serviceId,
        RequestOptions? options,
        CancellationToken cancellationToken
    )
    {
        // Without an ID the endpoint removes the whole node.
        ArgumentException.ThrowIfNullOrEmpty(serviceId);
        return transport.SendAsync(
            new ApiRequest(HttpMethod.Put, "catalog/deregister", options).WithJson(
                new(node, serviceId),
                ApiJson.Default.CatalogRemoval
            ),
            cancellationToken
        );
    }

    public Task DeregisterNodeAsync(string node, RequestOptions? options, CancellationToken cancellationToken) =>
        transport.SendAsync(
            new ApiRequest(HttpMethod.Put, "catalog/deregister", options).WithJson(
                new(node, null),
                ApiJson.Default.CatalogRemoval
            ),
            cancellationToken
        );
}
