using Microsoft.Extensions.Logging;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Federation;

/// <summary>
/// The task of the primary datacenter's leader that deletes the federation states of datacenters which have left the
/// WAN pool.
/// </summary>
internal sealed partial class FederationPruning(
    StateStore store,
    FederationLog log,
    ServerDirectory servers,
    ServerSettings settings,
    TimeProvider time,
    ILogger<FederationPruning> logger
)
{
    // As in Consul. The first round waits too: a server that has just started may not know the other datacenters yet.
    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);

    public void AddTo(LeaderTasks tasks)
    {
        if (settings.IsPrimary)
        {
            tasks.Add("federation-pruning", RunAsync);
        }
    }

    private async Task RunAsync(CancellationToken term)
    {
        while (true)
        {
            await Task.Delay(Interval, time, term);
            foreach (
                var datacenter in FederationRules.ToDelete(
                    store.View().FederationStates(null).Value,
                    servers.Datacenters()
                )
            )
            {
                // After an error the next round tries again.
                if (await log.DeleteAsync(datacenter, CommandAuthor.None, term) is null)
                {
                    LogPruned(logger, datacenter);
                }
            }
        }
    }

    [LoggerMessage(
        LogLevel.Information,
        "deleted the federation state of a datacenter that has no server in the WAN pool: datacenter={Datacenter}"
    )]
    private static partial void LogPruned(ILogger logger, string datacenter);
}
