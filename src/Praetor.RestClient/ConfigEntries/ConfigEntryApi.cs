using System.Globalization;
using System.Net;
using Praetor.Foundation.Hcl;
using Praetor.Model.ConfigEntries;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.ConfigEntries;

/// <summary>
/// Calls the endpoints for config entries under <c>/v1/config</c>. The entries are passed as JSON, because the agent
/// may know kinds and fields that this client does not know.
/// </summary>
public sealed class ConfigEntryApi
{
    private readonly ApiTransport _transport;

    internal ConfigEntryApi(ApiTransport transport) => _transport = transport;

    /// <summary>Reads a config entry as JSON.</summary>
    /// <exception cref="ApiException">The config entry does not exist, or the request failed.</exception>
    public async Task<byte[]> GetAsync(
        string kind,
        string name,
        ReadOptions options,
        CancellationToken cancellationToken
    ) => (await SendGetAsync(kind, name, options, cancellationToken)).RequireOk().Body;

    /// <summary>Reads a config entry for a change. Returns null if it does not exist.</summary>
    /// <exception cref="ApiException">The request failed.</exception>
    public async Task<System.Text.Json.Nodes.JsonNode?> FindAsync(
        string kind,
        string name,
        CancellationToken cancellationToken
    )
    {
        var response = await SendGetAsync(kind, name, new(), cancellationToken);
        return response.Status == HttpStatusCode.NotFound
            ? null
            : System.Text.Json.Nodes.JsonNode.Parse(response.RequireOk().Body);
    }

    /// <summary>The exported services; null if there are none.</summary>
    public async Task<ExportedServices?> ExportedServicesAsync(ReadOptions options, CancellationToken cancellationToken)
    {
        var response = await SendGetAsync(
            ConfigEntryKinds.ExportedServices,
            ExportedServices.Default,
            options,
            cancellationToken
        );
        return response.Status == HttpStatusCode.NotFound ? null : response.Record<ExportedServices>().Value;
    }

    /// <summary>The services that exist and are exported.</summary>
    public async Task<IReadOnlyList<ResolvedExportedService>> ResolvedExportsAsync(
        ReadOptions options,
        CancellationToken cancellationToken
    ) =>
        (await _transport.SendAsync(ApiRequest.Get("/v1/exported-services", options), cancellationToken))
            .List<ResolvedExportedService>()
            .Value;

    /// <summary>The protocol that the config entries give a service, according to its discovery chain.</summary>
    public async Task<string> ProtocolAsync(string service, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Get("/v1/discovery-chain/" + GoUrl.Segment(service));
        var response = await _transport.SendAsync(request, cancellationToken);
        var chain = response.Read(static body => (JsonTree.ReadFirst(body) as ObjectNode)?.Find("Chain")).Value;
        return (chain as ObjectNode)?.Find("Protocol") is TextNode protocol ? protocol.Text : "";
    }

    /// <summary>The names of the entries of a kind.</summary>
    public async Task<IReadOnlyList<string>> NamesAsync(
        string kind,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest.Get("/v1/config/" + GoUrl.Segment(kind), options);
        var response = await _transport.SendAsync(request, cancellationToken);
        return response
            .Read<IReadOnlyList<string>>(body =>
                [
                    .. (
                        JsonTree.ReadFirst(body) as ListNode
                        ?? throw new ApiException($"invalid config entry kind: {kind}")
                    )
                        .Items.OfType<ObjectNode>()
                        .Select(entry => entry.Find("Name") is TextNode name ? name.Text : kind),
                ]
            )
            .Value;
    }

    /// <summary>Creates a config entry, or replaces the one of the same kind and name.</summary>
    /// <param name="json">The entry.</param>
    /// <param name="index">
    /// The expected <c>ModifyIndex</c>, 0 if the config entry must not exist, or null for an unconditional write.
    /// </param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>False if the check-and-set failed.</returns>
    public async Task<bool> WriteAsync(byte[] json, ulong? index, CancellationToken cancellationToken) =>
        (await WriteWithWarningAsync(json, index, cancellationToken)).IsWritten;

    /// <summary>Like <see cref="WriteAsync"/>, and also returns the agent's warning, if there is one.</summary>
    public async Task<(bool IsWritten, string? Warning)> WriteWithWarningAsync(
        byte[] json,
        ulong? index,
        CancellationToken cancellationToken
    )
    {
        var response = await _transport.SendAsync(
            WithIndex(ApiRequest.Put("/v1/config", json), index),
            cancellationToken
        );
        return (response.SaysTrue(), response.Warning);
    }

    /// <summary>Deletes a config entry, if it exists.</summary>
    /// <param name="kind">Its kind.</param>
    /// <param name="name">Its name.</param>
    /// <param name="index">The expected <c>ModifyIndex</c>, or null for an unconditional deletion.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    /// <returns>False if the check-and-set failed.</returns>
    public async Task<bool> DeleteAsync(string kind, string name, ulong? index, CancellationToken cancellationToken)
    {
        var request = WithIndex(new ApiRequest(HttpMethod.Delete, BuildPath(kind, name)), index);
        var response = await _transport.SendAsync(request, cancellationToken);
        return response.SaysTrue() || index is null;
    }

    private Task<ApiResponse> SendGetAsync(
        string kind,
        string name,
        ReadOptions options,
        CancellationToken cancellationToken
    ) => _transport.SendAsync(ApiRequest.Get(BuildPath(kind, name), options), cancellationToken);

    private static string BuildPath(string kind, string name) =>
        $"/v1/config/{GoUrl.Segment(kind)}/{GoUrl.Segment(name)}";

    private static ApiRequest WithIndex(ApiRequest request, ulong? index) =>
        index is { } known ? request.With("cas", known.ToString(CultureInfo.InvariantCulture)) : request;
}
