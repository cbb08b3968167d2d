using Praetor.Model.Coordinates;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Coordinates;

/// <summary>Reads the network coordinates of nodes from <c>/v1/coordinate</c>.</summary>
public sealed class CoordinateApi
{
    private readonly ApiTransport _transport;

    internal CoordinateApi(ApiTransport transport) => _transport = transport;

    /// <summary>Reads the coordinates of a datacenter's nodes.</summary>
    public async Task<ReadResult<IReadOnlyList<Coordinate>>> NodesAsync(
        ReadOptions options,
        CancellationToken cancellationToken
    ) =>
        (
            await _transport.SendAsync(ApiRequest.Get("/v1/coordinate/nodes", options), cancellationToken)
        ).List<Coordinate>();

    /// <summary>Reads the coordinates of the servers in all datacenters.</summary>
    public async Task<IReadOnlyList<DatacenterMap>> DatacentersAsync(CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get("/v1/coordinate/datacenters"), cancellationToken))
            .List<DatacenterMap>()
            .Value;
}
