using System.Net;
using Praetor.Model.Json;
using Praetor.Model.Peerings;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Peerings;

/// <summary>Manages cluster peerings through <c>/v1/peering/</c> and <c>/v1/peerings</c>.</summary>
public sealed class PeeringApi
{
    private readonly ApiTransport _transport;

    internal PeeringApi(ApiTransport transport) => _transport = transport;

    /// <summary>A token with which another cluster can establish the peering once. It replaces an unused one.</summary>
    public async Task<PeeringTokenReply> GenerateTokenAsync(
        PeeringParameters parameters,
        CancellationToken cancellationToken
    ) => (await PostAsync("token", parameters, cancellationToken)).Record<PeeringTokenReply>().Value;

    /// <summary>Establishes a peering with the token of another cluster. The stream opens shortly after.</summary>
    public async Task EstablishAsync(PeeringParameters parameters, CancellationToken cancellationToken) =>
        (await PostAsync("establish", parameters, cancellationToken)).RequireOk();

    /// <summary>All peerings, sorted by name.</summary>
    public async Task<IReadOnlyList<PeeringDetails>> ListAsync(
        ReadOptions options,
        CancellationToken cancellationToken
    ) =>
        (await _transport.SendAsync(ApiRequest.Get("/v1/peerings", options), cancellationToken))
            .List<PeeringDetails>()
            .Value;

    /// <summary>The peering with a name; null if there is none.</summary>
    public async Task<PeeringDetails?> ReadAsync(string name, ReadOptions options, CancellationToken cancellationToken)
    {
        var response = await _transport.SendAsync(ApiRequest.Get(BuildPath(name), options), cancellationToken);
        return response.Status == HttpStatusCode.NotFound ? null : response.Record<PeeringDetails>().Value;
    }

    /// <summary>Begins the deletion of a peering, if it exists.</summary>
    public async Task DeleteAsync(string name, CancellationToken cancellationToken) =>
        (await _transport.SendAsync(new ApiRequest(HttpMethod.Delete, BuildPath(name)), cancellationToken)).RequireOk();

    private async Task<ApiResponse> PostAsync(
        string action,
        PeeringParameters body,
        CancellationToken cancellationToken
    ) =>
        await _transport.SendAsync(
            new ApiRequest(HttpMethod.Post, BuildPath(action)) { Body = GoJson.Encode(body, GoJson.Compact) },
            cancellationToken
        );

    private static string BuildPath(string name) => $"/v1/peering/{GoUrl.Segment(name)}";
}
