using Praetor.Model.Diagnosis;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Status;

/// <summary>Reads the status of the Raft cluster, such as its leader, from <c>/v1/status</c>.</summary>
public sealed class StatusApi
{
    private readonly ApiTransport _transport;

    internal StatusApi(ApiTransport transport) => _transport = transport;

    /// <summary>The leader's address; empty if there is no leader.</summary>
    public async Task<string> LeaderAsync(CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get("/v1/status/leader"), cancellationToken))
            .Read(body => JsonLists.Text(body))
            .Value;

    /// <summary>
    /// Diagnoses the agent and its servers, which takes seconds if a port drops packets. Consul lacks this endpoint.
    /// </summary>
    public async Task<ClusterStatus> ExamineAsync(CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get("/v1/praetor/status"), cancellationToken))
            .Record<ClusterStatus>()
            .Value;

    /// <summary>The findings about services, nodes and calls. Only Praetor's agents have them.</summary>
    public async Task<IReadOnlyList<Finding>> FindingsAsync(CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get("/v1/praetor/findings"), cancellationToken)).List<Finding>().Value;

    /// <summary>The busiest clients of the agent and of each server. Only Praetor's agents have them.</summary>
    public async Task<IReadOnlyList<AgentClients>> ClientsAsync(CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get("/v1/praetor/load/clients"), cancellationToken))
            .List<AgentClients>()
            .Value;

    /// <summary>Stops reporting a lost service or server, by the <see cref="Finding.ID"/>.</summary>
    public async Task DismissAsync(string id, CancellationToken cancellationToken) =>
        (
            await _transport.SendAsync(ApiRequest.Put("/v1/praetor/findings/dismiss").With("id", id), cancellationToken)
        ).RequireOk();

    /// <summary>Returns the addresses of the Raft peers.</summary>
    public async Task<IReadOnlyList<string>> PeersAsync(CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get("/v1/status/peers"), cancellationToken))
            .Read(body => JsonLists.Texts(body))
            .Value;
}
