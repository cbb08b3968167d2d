using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Catalog;

/// <summary>Calls the endpoints under <c>/v1/catalog</c>, for the nodes and services of the cluster.</summary>
public sealed class CatalogApi
{
    private readonly ApiTransport _transport;

    internal CatalogApi(ApiTransport transport) => _transport = transport;

    public async Task<IReadOnlyList<string>> DatacentersAsync(CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get("/v1/catalog/datacenters"), cancellationToken))
            .Read(body => JsonLists.Texts(body))
            .Value;

    public async Task<ReadResult<IReadOnlyList<Node>>> NodesAsync(
        ReadOptions options,
        CancellationToken cancellationToken
    ) => (await _transport.SendAsync(ApiRequest.Get("/v1/catalog/nodes", options), cancellationToken)).List<Node>();

    /// <summary>The services' names with all tags of their instances.</summary>
    public async Task<ReadResult<IReadOnlyDictionary<string, IReadOnlyList<string>>>> ServicesAsync(
        ReadOptions options,
        CancellationToken cancellationToken
    ) =>
        (await _transport.SendAsync(ApiRequest.Get("/v1/catalog/services", options), cancellationToken)).Read(body =>
            JsonLists.TextLists(body)
        );

    /// <summary>The instances of a service.</summary>
    public async Task<ReadResult<IReadOnlyList<ServiceNode>>> ServiceAsync(
        string service,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest.Get("/v1/catalog/service/" + GoUrl.Segment(service), options);
        return (await _transport.SendAsync(request, cancellationToken)).List<ServiceNode>();
    }

    /// <summary>A node with its services; null when there is no such node.</summary>
    public async Task<ReadResult<NodeServices?>> NodeAsync(
        string node,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest.Get("/v1/catalog/node/" + GoUrl.Segment(node), options);
        var response = await _transport.SendAsync(request, cancellationToken);
        return response.Read(RecordOrNull<NodeServices>);
    }

    /// <summary>
    /// Reads a node and its service instance with this ID, if any, merged with the central configuration. Returns null
    /// if the node does not exist.
    /// </summary>
    public async Task<NodeServiceList?> MergedServiceAsync(string node, string id, CancellationToken cancellationToken)
    {
        var request = ApiRequest
            .Get(
                "/v1/catalog/node-services/" + GoUrl.Segment(node),
                new() { Filter = $"ID == {GoQuote.QuoteWhole(id)}" }
            )
            .With("merge-central-config", "");
        return (await _transport.SendAsync(request, cancellationToken)).Read(RecordOrNull<NodeServiceList>).Value;
    }

    /// <summary>Registers a node, optionally with a service or checks, directly in the catalog.</summary>
    public Task RegisterAsync(RegisterRequest registration, CancellationToken cancellationToken) =>
        ChangeAsync("/v1/catalog/register", registration, cancellationToken);

    /// <summary>Removes what <see cref="RegisterAsync"/> wrote.</summary>
    public Task DeregisterAsync(DeregisterRequest removal, CancellationToken cancellationToken) =>
        ChangeAsync("/v1/catalog/deregister", removal, cancellationToken);

    private static T? RecordOrNull<T>(ReadOnlySpan<byte> body)
        where T : class, IJsonRecord<T> => body.TrimStart(" \n"u8).StartsWith("null"u8) ? null : GoJson.Decode<T>(body);

    private async Task ChangeAsync<T>(string path, T change, CancellationToken cancellationToken)
        where T : IJsonRecord<T>
    {
        var request = ApiRequest.Put(path, GoJson.Encode(change, GoJson.Compact));
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();
    }
}
