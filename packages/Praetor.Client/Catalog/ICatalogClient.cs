namespace Praetor.Client;

/// <summary>
/// The nodes and services that the servers know. <see cref="IHealthClient"/> has the instances of a service.
/// </summary>
/// <remarks>Every call can fail with a <see cref="PraetorException"/>.</remarks>
public partial interface ICatalogClient
{
    /// <summary>Lists the datacenters, nearest first. <c>GET /v1/catalog/datacenters</c>.</summary>
    Task<QueryResult<IReadOnlyList<string>>> ListDatacentersAsync(
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Lists the nodes of a datacenter. <c>GET /v1/catalog/nodes</c>.</summary>
    Task<QueryResult<IReadOnlyList<CatalogNode>>> ListNodesAsync(
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Lists the names of services, each with the tags of all its instances. <c>GET /v1/catalog/services</c>.
    /// </summary>
    Task<QueryResult<IReadOnlyDictionary<string, string[]>>> ListServicesAsync(
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Registers a service on a node that has no agent, such as a managed database. <c>PUT /v1/catalog/register</c>.
    /// </summary>
    Task RegisterAsync(
        CatalogNode node,
        ServiceInstance service,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Removes one instance from a node. <c>PUT /v1/catalog/deregister</c>.</summary>
    Task DeregisterServiceAsync(
        string node,
        string serviceId,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Removes a node with its services and checks. <c>PUT /v1/catalog/deregister</c>.</summary>
    Task DeregisterNodeAsync(
        string node,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );
}
