using System.Net;
using System.Text.Json;
using Praetor.Model.Json;
using Praetor.Model.Mesh;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Intentions;

/// <summary>
/// Calls the endpoints for single intentions under <c>/v1/connect/intentions</c>. A service is given as <c>name</c> or
/// <c>namespace/name</c>.
/// </summary>
public sealed class IntentionApi
{
    private const string Root = "/v1/connect/intentions";

    private readonly ApiTransport _transport;

    internal IntentionApi(ApiTransport transport) => _transport = transport;

    /// <summary>All intentions that the token may read, in order of precedence.</summary>
    public async Task<IReadOnlyList<Intention>> ListAsync(ReadOptions options, CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get(Root, options), cancellationToken)).List<Intention>().Value;

    /// <summary>The intention with an ID; null if there is none.</summary>
    public Task<Intention?> GetAsync(string id, ReadOptions options, CancellationToken cancellationToken) =>
        GetAsync(ApiRequest.Get(BuildPath(id), options), cancellationToken);

    /// <summary>The intention between two services; null if there is none.</summary>
    public Task<Intention?> GetAsync(
        string source,
        string destination,
        ReadOptions options,
        CancellationToken cancellationToken
    ) => GetAsync(Between(ApiRequest.Get($"{Root}/exact", options), source, destination), cancellationToken);

    /// <summary>The intentions that apply to a service, in order of precedence.</summary>
    /// <param name="by">
    /// Whether the service is the source or the destination. See <see cref="IntentionQueryMatch.Type"/>.
    /// </param>
    /// <param name="name">The service.</param>
    /// <param name="options">How fresh the response must be.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task<ReadResult<IReadOnlyList<Intention>>> MatchAsync(
        string by,
        string name,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest.Get($"{Root}/match", options).With("by", by).With("name", name);
        var response = await _transport.SendAsync(request, cancellationToken);
        return response.Read(body => GoJson.DecodeWith(body, ReadMatches)?.GetValueOrDefault(name) ?? []);
    }

    /// <summary>Whether the source may connect to the destination.</summary>
    public async Task<bool> CheckAsync(
        string source,
        string destination,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = Between(ApiRequest.Get($"{Root}/check", options), source, destination);
        return (await _transport.SendAsync(request, cancellationToken)).Record<IntentionCheckResponse>().Value.Allowed;
    }

    /// <summary>Checks each condition of a call between two services. Consul lacks this endpoint.</summary>
    public async Task<CallExplanation> ExplainAsync(
        string source,
        string destination,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = Between(ApiRequest.Get("/v1/praetor/mesh/explain", options), source, destination);
        return (await _transport.SendAsync(request, cancellationToken)).Record<CallExplanation>().Value;
    }

    /// <summary>Adds an intention, which gets an ID.</summary>
    public Task CreateAsync(Intention intention, CancellationToken cancellationToken) =>
        ChangeAsync(
            new ApiRequest(HttpMethod.Post, Root) { Body = GoJson.Encode(intention, GoJson.Compact) },
            cancellationToken
        );

    /// <summary>Replaces the intention with the same ID, or without an ID the one between the same services.</summary>
    public Task ReplaceAsync(Intention intention, CancellationToken cancellationToken)
    {
        var body = GoJson.Encode(intention, GoJson.Compact);
        return ChangeAsync(
            intention.ID.Length > 0
                ? ApiRequest.Put(BuildPath(intention.ID), body)
                : Between(ApiRequest.Put($"{Root}/exact", body), intention.SourceName, intention.DestinationName),
            cancellationToken
        );
    }

    /// <summary>Deletes the intention with an ID, which must exist.</summary>
    public Task DeleteAsync(string id, CancellationToken cancellationToken) =>
        ChangeAsync(new ApiRequest(HttpMethod.Delete, BuildPath(id)), cancellationToken);

    /// <summary>Deletes the intention between two services, if it exists.</summary>
    public Task DeleteAsync(string source, string destination, CancellationToken cancellationToken) =>
        ChangeAsync(
            Between(new ApiRequest(HttpMethod.Delete, $"{Root}/exact"), source, destination),
            cancellationToken
        );

    private async Task<Intention?> GetAsync(ApiRequest request, CancellationToken cancellationToken)
    {
        var response = await _transport.SendAsync(request, cancellationToken);
        return response.Status == HttpStatusCode.NotFound ? null : response.Record<Intention>().Value;
    }

    private async Task ChangeAsync(ApiRequest request, CancellationToken cancellationToken) =>
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();

    private static string BuildPath(string id) => $"{Root}/{GoUrl.Segment(id)}";

    private static ApiRequest Between(ApiRequest request, string source, string destination) =>
        request.With("source", source).With("destination", destination);

    private static IReadOnlyDictionary<string, IReadOnlyList<Intention>>? ReadMatches(ref Utf8JsonReader reader) =>
        JsonRead.Map(ref reader, "map[string][]*api.Intention", ReadList);

    private static IReadOnlyList<Intention> ReadList(ref Utf8JsonReader reader) =>
        JsonRead.List(ref reader, "[]*api.Intention", static (ref Utf8JsonReader it) => Intention.ReadJson(ref it))
        ?? [];
}
