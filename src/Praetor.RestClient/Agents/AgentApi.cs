using System.Net;
using System.Text;
using System.Text.Json;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.Model.Services;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Agents;

/// <summary>
/// Calls the endpoints under <c>/v1/agent</c>, for the agent itself, its services and the gossip members.
/// </summary>
public sealed class AgentApi
{
    private readonly ApiTransport _transport;

    internal AgentApi(ApiTransport transport) => _transport = transport;

    /// <summary>Reads the agent's configuration and statistics.</summary>
    public async Task<AgentSelf> SelfAsync(CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get("/v1/agent/self"), cancellationToken)).Record<AgentSelf>().Value;

    /// <summary>
    /// Reads the agent's gRPC ports. Returns null if the agent does not tell. Consul needs <c>agent:read</c>, which the
    /// token of a service lacks.
    /// </summary>
    public async Task<AgentSelfXdsPorts?> FindGrpcPortsAsync(CancellationToken cancellationToken)
    {
        var (response, ports) = await ReadProxyFactsAsync(cancellationToken);
        if (ports is not null)
        {
            return ports;
        }

        if (response.Status == HttpStatusCode.Forbidden)
        {
            return null;
        }

        // An agent without a gRPC port omits the whole member. Older Consul agents omit only the ports.
        return response.Record<AgentSelf>().Value.Xds is { } xds ? xds.Ports : new();
    }

    /// <summary>
    /// Whether the agent's service mesh uses IPv6. Praetor tells every client. Returns null if the agent does not tell,
    /// as Consul does not before 1.22 or without <c>agent:read</c>.
    /// </summary>
    public async Task<bool?> IsIPv6NodeAsync(CancellationToken cancellationToken)
    {
        var (response, ports) = await ReadProxyFactsAsync(cancellationToken);
        if (ports is not null)
        {
            return ports.IPv6Node;
        }

        // A reverse proxy may reject the path with any status. In Consul, the bind address decides.
        var bound = (int)response.Status is >= 400 and < 500 and not 429
            ? ""
            : response.Record<AgentSelf>().Value.Config.BindAddr;
        return bound.Length > 0 ? bound.Contains(':', StringComparison.Ordinal) : null;
    }

    /// <summary>Reads <c>/v1/agent/self</c> with the header that needs no permission. Consul sends no such header.</summary>
    private async Task<(ApiResponse Response, AgentSelfXdsPorts? Header)> ReadProxyFactsAsync(
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest.Get("/v1/agent/self").With("grpc-ports", "1");
        var response = await _transport.SendAsync(request, cancellationToken);
        var header = response.GrpcPorts is { } json
            ? new ApiResponse(HttpStatusCode.OK, null, Encoding.UTF8.GetBytes(json)).Record<AgentSelfXdsPorts>().Value
            : null;
        return (response, header);
    }

    /// <summary>The members that the agent knows.</summary>
    /// <param name="segment">The network segment; <c>_all</c> for all of them.</param>
    /// <param name="ofWan">Whether to list the WAN pool instead of the LAN pool.</param>
    /// <param name="filter">The filter expression; empty for all.</param>
    public async Task<IReadOnlyList<AgentMember>> MembersAsync(
        string segment,
        bool ofWan,
        string filter,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest
            .Get("/v1/agent/members")
            .WithAny("segment", segment)
            .WithIf(ofWan, "wan", "1")
            .WithAny("filter", filter);
        return (await _transport.SendAsync(request, cancellationToken)).List<AgentMember>().Value;
    }

    /// <summary>The services registered with this agent, by ID.</summary>
    public Task<IReadOnlyDictionary<string, AgentService>> ServicesAsync(CancellationToken cancellationToken) =>
        MapAsync("/v1/agent/services", JsonRead.Record<AgentService>, cancellationToken);

    /// <summary>One service that is registered with the agent, by its ID.</summary>
    /// <param name="hash">
    /// Blocks until the service's content hash differs from this one. An empty hash returns at once.
    /// </param>
    public async Task<AgentService> ServiceAsync(string id, string hash, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Get("/v1/agent/service/" + GoUrl.Segment(id)).WithAny("hash", hash);
        return (await _transport.SendAsync(request, cancellationToken)).Record<AgentService>().Value;
    }

    /// <summary>The checks registered with this agent, by ID.</summary>
    public Task<IReadOnlyDictionary<string, HealthCheck>> ChecksAsync(CancellationToken cancellationToken) =>
        MapAsync("/v1/agent/checks", JsonRead.Record<HealthCheck>, cancellationToken);

    /// <summary>Registers a service, or replaces it.</summary>
    /// <param name="definition">The JSON of its definition.</param>
    public Task RegisterServiceAsync(byte[] definition, CancellationToken cancellationToken) =>
        ChangeAsync(ApiRequest.Put("/v1/agent/service/register", definition), cancellationToken);

    public Task DeregisterServiceAsync(string id, CancellationToken cancellationToken) =>
        ChangeAsync(ApiRequest.Put("/v1/agent/service/deregister/" + GoUrl.Segment(id)), cancellationToken);

    /// <summary>Sets the result of a TTL check, and renews its TTL.</summary>
    /// <param name="result">The JSON of an object with <c>Status</c> and <c>Output</c>.</param>
    public Task UpdateCheckAsync(string id, byte[] result, CancellationToken cancellationToken) =>
        ChangeAsync(ApiRequest.Put("/v1/agent/check/update/" + GoUrl.Segment(id), result), cancellationToken);

    /// <summary>Enables or disables the node's maintenance mode.</summary>
    public Task SetNodeMaintenanceAsync(bool enable, string reason, CancellationToken cancellationToken) =>
        ChangeAsync(Maintenance("/v1/agent/maintenance", enable, reason), cancellationToken);

    /// <summary>Enables or disables a service instance's maintenance mode.</summary>
    public Task SetServiceMaintenanceAsync(string id, bool enable, string reason, CancellationToken cancellationToken)
    {
        var path = "/v1/agent/service/maintenance/" + GoUrl.Segment(id);
        return ChangeAsync(Maintenance(path, enable, reason), cancellationToken);
    }

    /// <summary>Copies the agent's log as it is written, until the agent exits.</summary>
    /// <param name="level">The lowest level; empty for INFO.</param>
    /// <param name="asJson">Whether the entries are JSON objects.</param>
    public async Task MonitorAsync(string level, bool asJson, Stream destination, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Get("/v1/agent/monitor").WithAny("loglevel", level).WithIf(asJson, "logjson", "true");
        (await _transport.SendAsync(request, destination, cancellationToken)).RequireOk();
    }

    /// <summary>Reloads the agent's configuration.</summary>
    public Task ReloadAsync(CancellationToken cancellationToken) =>
        ChangeAsync(ApiRequest.Put("/v1/agent/reload"), cancellationToken);

    /// <summary>Makes the agent leave the cluster and exit.</summary>
    public Task LeaveAsync(CancellationToken cancellationToken) =>
        ChangeAsync(ApiRequest.Put("/v1/agent/leave"), cancellationToken);

    /// <summary>Makes the agent join the cluster of the agent at that address.</summary>
    /// <param name="ofWan">Whether to join the WAN pool.</param>
    public Task JoinAsync(string address, bool ofWan, CancellationToken cancellationToken) =>
        ChangeAsync(
            ApiRequest.Put("/v1/agent/join/" + GoUrl.Segment(address)).WithIf(ofWan, "wan", "1"),
            cancellationToken
        );

    /// <summary>Marks a failed member as left.</summary>
    /// <param name="forgets">Whether to also remove it from the member list.</param>
    /// <param name="ofWan">Whether the member is in the WAN pool.</param>
    public Task ForceLeaveAsync(string node, bool forgets, bool ofWan, CancellationToken cancellationToken) =>
        ChangeAsync(
            ApiRequest
                .Put("/v1/agent/force-leave/" + GoUrl.Segment(node))
                .WithIf(forgets, "prune", "1")
                .WithIf(ofWan, "wan", "1"),
            cancellationToken
        );

    private static ApiRequest Maintenance(string path, bool enable, string reason) =>
        ApiRequest.Put(path).With("enable", enable ? "true" : "false").WithIf(enable, "reason", reason);

    private async Task ChangeAsync(ApiRequest request, CancellationToken cancellationToken) =>
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();

    private async Task<IReadOnlyDictionary<string, T>> MapAsync<T>(
        string path,
        JsonReadValue<T> read,
        CancellationToken cancellationToken
    )
    {
        var response = await _transport.SendAsync(ApiRequest.Get(path), cancellationToken);
        return response
            .Read(body =>
                GoJson.DecodeWith(
                    body,
                    (ref Utf8JsonReader reader) => JsonRead.Map(ref reader, "map[string]object", read)
                ) ?? new SortedList<string, T>()
            )
            .Value;
    }
}
