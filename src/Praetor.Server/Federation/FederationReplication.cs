using Microsoft.Extensions.Logging;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Loops;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.ServerCalls;
using Praetor.State;

namespace Praetor.Server.Federation;

/// <summary>The leader task that replicates federation states from the primary datacenter to a secondary.</summary>
internal sealed partial class FederationReplication(
    StateStore store,
    FederationLog log,
    IServerLink primary,
    GatewayLocator gateways,
    ServerSettings settings,
    AgentTokens tokens,
    TimeProvider time,
    ILogger<FederationReplication> logger
)
{
    public void AddTo(LeaderTasks tasks, ReplicationMetrics metrics, Jitter jitter)
    {
        if (!settings.IsPrimary)
        {
            var loop = new ReplicationLoop(
                RoundAsync,
                error => LogFailed(logger, settings.PrimaryDatacenter, error),
                metrics,
                jitter,
                time
            )
            {
                IsEnabled = () => log.ValidateServers() is null,
            };
            tasks.Add("federation-replication", term => RunAsync(loop, term));
        }
    }

    private async Task RunAsync(ReplicationLoop loop, CancellationToken term)
    {
        gateways.Report(ReplicationEvent.Began);
        try
        {
            await loop.RunAsync(term);
        }
        finally
        {
            gateways.Report(ReplicationEvent.Ended);
        }
    }

    private async ValueTask<RpcResult<ulong>> RoundAsync(ulong index, CancellationToken term)
    {
        var request = new DCSpecificRequest
        {
            Token = tokens[AgentTokenKind.Replication],
            Datacenter = settings.PrimaryDatacenter,
            MinQueryIndex = index,
            MaxQueryTime = ReplicationLoop.WaitMax,
            ReturnIfIndexIsLower = true,
        };
        if (!(await primary.CallAsync(FederationMethods.List, request, term)).TryGet(out var reply, out var error))
        {
            gateways.Report(ReplicationEvent.Failed);
            return error;
        }

        gateways.Report(ReplicationEvent.Succeeded);
        var (local, wanted) = (store.View().FederationStates(null).Value, reply.States ?? []);
        RpcError? failure = null;
        foreach (var datacenter in FederationRules.ToDelete(local, wanted.Select(static it => it.Datacenter)))
        {
            failure ??= await log.DeleteAsync(datacenter, CommandAuthor.None, term);
        }

        foreach (var state in FederationRules.ToCopy(local, wanted))
        {
            // A state that the cluster version does not allow must not stop the other states.
            var rejection = await log.UpsertAsync(state, CommandAuthor.None, term);
            failure ??= rejection;
        }

        return failure is { } first ? first : reply.Index;
    }

    [LoggerMessage(
        LogLevel.Warning,
        "replication of federation states failed, will retry: primary_datacenter={Datacenter} error={Error}"
    )]
    private static partial void LogFailed(ILogger logger, string datacenter, string error);
}
