using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Gateways;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.ServerCalls;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Gateways;

/// <summary>
/// The leader task that binds routes to API gateways and writes their statuses. It proposes the changes from
/// <see cref="ApiGatewayPlan"/>, and then waits for a change to the config entries that the plan has read. The task
/// keeps no state between rounds, so a new leader can continue at any point.
/// </summary>
internal sealed partial class ApiGatewayController(
    StateStore store,
    Proposals proposals,
    ServerSettings settings,
    TimeProvider time,
    ILogger<ApiGatewayController> logger
)
{
    // A few changes are handled at once. Continuous changes cost at most ten rounds a second.
    private static readonly QueryRate Rate = new(PerSecond: 10, BurstMax: 20);
    private static readonly Backoff Retries = new(TimeSpan.FromMilliseconds(100), TimeSpan.FromSeconds(10));

    private readonly RateLimitedLog _failures = new(time, TimeSpan.FromMinutes(1));

    public void AddTo(LeaderTasks tasks)
    {
        var follower = new QueryFollower(Retries, jitter: null, time) { Rate = static () => Rate };
        tasks.Add("api-gateways", term => follower.RunAsync((_, ended) => RoundAsync(ended), term));
    }

    /// <returns>The index of the entries after the wait.</returns>
    private async ValueTask<RpcResult<ulong>> RoundAsync(CancellationToken term)
    {
        using var watch = new WatchSet();
        if (await SettleAsync(watch, term) is { } error)
        {
            if (error.Kind != RpcErrorKind.LeaderUnavailable && _failures.IsDue(out _))
            {
                LogFailed(logger, error.Text);
            }

            return error;
        }

        // The watch also fires for this task's own writes, and for a change that made a check-and-set fail.
        await watch.WaitAsync(term);
        return store.View().EntrySet(null).Index;
    }

    /// <returns>The first error. A rejected write does not stop the other writes.</returns>
    private async ValueTask<RpcError?> SettleAsync(WatchSet watch, CancellationToken term)
    {
        List<ConfigEntryRequest> changes;
        try
        {
            changes = ApiGatewayPlan.Changes(store.View().EntrySet(watch).Value, GoTime.From(time.GetUtcNow()));
        }
        catch (WireFormatException malformed)
        {
            // Entries from a snapshot or another datacenter are first decoded here.
            return RpcError.Invalid(malformed.Message);
        }

        RpcError? failure = null;
        foreach (var change in changes)
        {
            var written = await proposals.ProposeConditionalAsync(
                MessageType.ConfigEntry,
                change with
                {
                    Datacenter = settings.Datacenter,
                },
                CommandAuthor.None,
                term
            );
            failure ??= written.Error;
        }

        return failure;
    }

    [LoggerMessage(LogLevel.Warning, "could not bind routes to api gateways, will retry: error={Error}")]
    private static partial void LogFailed(ILogger logger, string error);
}
