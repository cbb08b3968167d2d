using System.Globalization;
using Praetor.Model.Json;
using Praetor.Model.Operations;
using Praetor.Model.Versions;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Operators;

/// <summary>
/// Calls the endpoints under <c>/v1/operator</c>, for the Raft peers, autopilot and the catalog's usage counts.
/// </summary>
public sealed class OperatorApi
{
    private const string Autopilot = "/v1/operator/autopilot/";
    private const string ClusterVersion = "/v1/praetor/cluster-version";
    private const string Raft = "/v1/operator/raft/";

    private readonly ApiTransport _transport;

    internal OperatorApi(ApiTransport transport) => _transport = transport;

    /// <summary>Lists the Raft peers.</summary>
    public async Task<RaftConfiguration> RaftConfigurationAsync(
        ReadOptions options,
        CancellationToken cancellationToken
    ) =>
        (await _transport.SendAsync(ApiRequest.Get(Raft + "configuration", options), cancellationToken))
            .Record<RaftConfiguration>()
            .Value;

    public Task RemovePeerByIdAsync(string id, CancellationToken cancellationToken) =>
        RemovePeerAsync("id", id, cancellationToken);

    public Task RemovePeerByAddressAsync(string address, CancellationToken cancellationToken) =>
        RemovePeerAsync("address", address, cancellationToken);

    /// <summary>Transfers the leadership to another server.</summary>
    /// <param name="id">The server; empty for any.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task TransferLeaderAsync(string id, CancellationToken cancellationToken)
    {
        var request = new ApiRequest(HttpMethod.Post, Raft + "transfer-leader").WithAny("id", id);
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();
    }

    /// <summary>The hashes of the states of all servers. Only Praetor's servers have them.</summary>
    public async Task<StateComparison> CompareStatesAsync(CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Put("/v1/praetor/state-hash"), cancellationToken))
            .Record<StateComparison>()
            .Value;

    /// <summary>Lists the records that prevent a downgrade to Consul. Consul lacks this endpoint.</summary>
    /// <param name="release">The Consul release, such as <c>1.22.1</c>. Empty means 1.16.</param>
    public async Task<IReadOnlyList<DowngradeObstacle>> DowngradeObstaclesAsync(
        string release,
        ReadOptions options,
        CancellationToken cancellationToken
    ) =>
        (
            await _transport.SendAsync(
                ApiRequest.Get("/v1/praetor/downgrade-check", options).WithAny("consul", release),
                cancellationToken
            )
        )
            .List<DowngradeObstacle>()
            .Value;

    public async Task<ClusterVersionStatus> ClusterVersionAsync(
        ReadOptions options,
        CancellationToken cancellationToken
    ) =>
        (await _transport.SendAsync(ApiRequest.Get(ClusterVersion, options), cancellationToken))
            .Record<ClusterVersionStatus>()
            .Value;

    /// <summary>Lowers and holds the cluster version, and waits until every server has taken a snapshot.</summary>
    public async Task HoldClusterVersionAsync(string version, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Put(ClusterVersion + "/hold").WithAny("version", version);
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();
    }

    public async Task ReleaseClusterVersionAsync(CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Put(ClusterVersion + "/release"), cancellationToken)).RequireOk();

    public async Task<AutopilotConfig> AutopilotConfigAsync(ReadOptions options, CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get(Autopilot + "configuration", options), cancellationToken))
            .Record<AutopilotConfig>()
            .Value;

    /// <summary>
    /// Writes the configuration of autopilot if its <see cref="AutopilotConfig.ModifyIndex"/> is still the present one.
    /// </summary>
    /// <returns>Whether the configuration was written.</returns>
    public async Task<bool> CompareAndSetAutopilotConfigAsync(
        AutopilotConfig config,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest
            .Put(Autopilot + "configuration", GoJson.Encode(config, GoJson.Compact))
            .With("cas", config.ModifyIndex.ToString(CultureInfo.InvariantCulture));
        return (await _transport.SendAsync(request, cancellationToken)).SaysTrue();
    }

    /// <summary>What autopilot knows of the servers.</summary>
    public async Task<AutopilotReport> AutopilotStateAsync(ReadOptions options, CancellationToken cancellationToken) =>
        (await _transport.SendAsync(ApiRequest.Get(Autopilot + "state", options), cancellationToken))
            .Record<AutopilotReport>()
            .Value;

    /// <summary>How many services and nodes there are, by datacenter.</summary>
    /// <param name="isGlobal">Whether all datacenters are counted.</param>
    /// <param name="options">The read options.</param>
    /// <param name="cancellationToken">Cancels the request.</param>
    public async Task<IReadOnlyDictionary<string, ServiceUsage>> UsageAsync(
        bool isGlobal,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest.Get("/v1/operator/usage", options).WithIf(isGlobal, "global");
        var reply = (await _transport.SendAsync(request, cancellationToken)).Record<UsageReply>().Value;
        return reply.Usage ?? new SortedList<string, ServiceUsage>();
    }

    private async Task RemovePeerAsync(string by, string value, CancellationToken cancellationToken)
    {
        var request = new ApiRequest(HttpMethod.Delete, Raft + "peer").With(by, value);
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();
    }
}
