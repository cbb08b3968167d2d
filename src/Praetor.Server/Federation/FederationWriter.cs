using Microsoft.Extensions.Logging;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.ServerCalls;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Federation;

/// <summary>
/// The leader's task that writes this datacenter's mesh gateways into its federation state, which the primary
/// datacenter keeps.
/// </summary>
internal sealed partial class FederationWriter(
    StateStore store,
    FederationLog log,
    IServerLink primary,
    ServerSettings settings,
    AgentTokens tokens,
    TimeProvider time,
    ILogger<FederationWriter> logger
)
{
    // The same rate limit as in Consul. Each change to a gateway's check output is replicated to every datacenter.
    private static readonly QueryRate Rate = new(PerSecond: 0.2, BurstMax: 5);
    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(8));

    private readonly RateLimitedLog _failures = new(time, TimeSpan.FromMinutes(1));
    private FederationState? _written;

    public void AddTo(LeaderTasks tasks)
    {
        var follower = new QueryFollower(Retries, jitter: null, time) { Rate = static () => Rate };
        tasks.Add("federation-state", term => follower.RunAsync((index, ended) => RoundAsync(index, ended), term));
    }

    /// <summary>
    /// Waits until the federation state differs from the catalog, and writes it once. The rate limit of the rounds
    /// therefore limits the writes.
    /// </summary>
    /// <returns>How many rounds have succeeded.</returns>
    private async ValueTask<RpcResult<ulong>> RoundAsync(ulong rounds, CancellationToken term)
    {
        while (true)
        {
            using var watch = new WatchSet();
            var view = store.View();
            var gateways = FederationRules.AsStored(view.ListInstancesByKind(watch, ServiceKinds.MeshGateway).Value);
            var stored = view.FederationStates(watch).Value.FirstOrDefault(it => it.Datacenter == settings.Datacenter);
            if (FederationRules.IsCurrent(gateways, stored, _written))
            {
                await watch.WaitAsync(term);
                term.ThrowIfCancellationRequested();
                continue;
            }

            if ((log.ValidateServers() ?? await WriteAsync(gateways, term)) is { } error)
            {
                return error;
            }

            // A secondary datacenter sees its own write only after replication. If the wait times out, the next round
            // repeats the write.
            using var replicated = new ResettableTimeout(ReplicationLoop.WaitMax.ToTimeSpan(), time, term);
            await watch.WaitAsync(replicated.Token);
            return rounds + 1;
        }
    }

    private async ValueTask<RpcError?> WriteAsync(IReadOnlyList<CheckServiceNode> gateways, CancellationToken term)
    {
        var state = new FederationState
        {
            Datacenter = settings.Datacenter,
            MeshGateways = gateways.Count > 0 ? gateways : null,
            UpdatedAt = GoTime.From(time.GetUtcNow()),
        };
        _written = state;
        var error = settings.IsPrimary
            ? await log.UpsertAsync(state, CommandAuthor.None, term)
            : await SendAsync(state, term);
        if (error is { Kind: not RpcErrorKind.LeaderUnavailable } && _failures.IsDue(out _))
        {
            LogFailed(logger, error.Text);
        }

        return error;
    }

    private async ValueTask<RpcError?> SendAsync(FederationState state, CancellationToken term)
    {
        var request = new FederationStateRequest
        {
            Token = tokens[AgentTokenKind.Replication],
            Datacenter = settings.PrimaryDatacenter,
            Op = FederationStateRequest.Upsert,
            State = new StoredRecord<FederationState>(state),
        };
        return (await primary.CallAsync(FederationMethods.Apply, request, term)).Error;
    }

    [LoggerMessage(
        LogLevel.Warning,
        "could not write the federation state of this datacenter, will retry; in a secondary datacenter the replication token needs operator:write: error={Error}"
    )]
    private static partial void LogFailed(ILogger logger, string error);
}
