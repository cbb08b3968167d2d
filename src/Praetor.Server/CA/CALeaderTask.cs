using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Mesh.CA;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.Leadership;
using Praetor.ServerCalls;

namespace Praetor.Server.CA;

/// <summary>
/// The leader task that keeps the CA able to sign. In the primary datacenter, it runs when the root certificates or the
/// configuration change, and also once an hour (with Vault, once a minute). In a secondary datacenter, it runs when the
/// primary's root certificates change, and also once a minute.
/// </summary>
internal sealed partial class CALeaderTask(
    CAChanges changes,
    SecondaryCA secondary,
    CAStore store,
    ServerSettings settings,
    Jitter jitter,
    TimeProvider time,
    ILogger<CALeaderTask> logger
)
{
    // The same delays as for replication. A secondary datacenter cannot sign until it has reached the primary.
    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(8));

    // Vault can lose or replace its intermediate certificate without a change in the state store, so the task polls.
    // Each poll costs two requests.
    private static readonly TimeSpan VaultInterval = TimeSpan.FromMinutes(1);

    // The first failure in a secondary datacenter often means only that it has not joined the WAN pool yet. The burst
    // lets the next error be logged too.
    private readonly RateLimitedLog _failures = new(time, TimeSpan.FromMinutes(5), burst: 2);
    private bool _hasHadRound;

    public void AddTo(LeaderTasks tasks)
    {
        if (settings.CA is not { } first)
        {
            return;
        }

        if (settings.IsPrimary)
        {
            tasks.AddRounds(term => FirstRoundAsync(first, term), reset: () => _hasHadRound = false);
        }

        var follower = new QueryFollower(Retries, jitter, time);
        tasks.Add("ca", term => follower.RunAsync((index, ended) => RunOnceAsync(first, index, ended), term));
    }

    /// <summary>
    /// Creates the root certificate before the leader registers the members, as in Consul, because clients wait for
    /// that registration. The task's loop reports any errors.
    /// </summary>
    /// <remarks>
    /// Skipped with Vault, because the other leader tasks must not wait for a Vault that is unavailable.
    /// </remarks>
    private async ValueTask FirstRoundAsync(CAConfiguration first, CancellationToken term)
    {
        if (!_hasHadRound)
        {
            _hasHadRound = true;
            if (!UsesVault(first))
            {
                await changes.SettlePrimaryAsync(first, term);
            }
        }
    }

    private bool UsesVault(CAConfiguration first) =>
        (store.Read().Configuration ?? first).Provider == ProviderSettings.Vault;

    private async ValueTask<RpcResult<ulong>> RunOnceAsync(CAConfiguration first, ulong index, CancellationToken term)
    {
        var result = await (
            settings.IsPrimary ? SettleAndWaitAsync(first, term) : FollowPrimaryAsync(first, index, term)
        );
        if (result.Error is { } error && error.Code != RpcErrorCode.NoLeader && _failures.IsDue(out _))
        {
            LogFailed(logger, error.Text);

            // The usual cause is an expired Vault token. Tell operators that a new token in the configuration file has
            // no effect.
            if (first.Provider == ProviderSettings.Vault && store.Read().Configuration is not null)
            {
                LogFileDoesNotCount(logger);
            }
        }

        return result;
    }

    private async ValueTask<RpcResult<ulong>> SettleAndWaitAsync(CAConfiguration first, CancellationToken term)
    {
        using var watch = store.Watch();
        var result = await changes.SettlePrimaryAsync(first, term);
        if (result.Error is null)
        {
            await store.WaitAsync(watch, UsesVault(first) ? VaultInterval : CAChanges.PruningInterval, term);
        }

        return result;
    }

    private async ValueTask<RpcResult<ulong>> FollowPrimaryAsync(
        CAConfiguration first,
        ulong index,
        CancellationToken term
    )
    {
        var response = await CAException.CatchAsync(() => secondary.PrimaryRootsAsync(index, term));
        if (!response.TryGet(out var roots, out var error))
        {
            return error;
        }

        return (await changes.SettleSecondaryAsync(first, roots, term)).Error is { } failed ? failed : roots.Index;
    }

    [LoggerMessage(
        LogLevel.Warning,
        "could not set up or renew the certificate authority of the mesh, will retry: error={Error}"
    )]
    private static partial void LogFailed(ILogger logger, string error);

    [LoggerMessage(
        LogLevel.Warning,
        "the certificate authority uses its stored configuration and not connect.ca_config. "
            + "To change the configuration or its token, run `praetor connect ca set-config`"
    )]
    private static partial void LogFileDoesNotCount(ILogger logger);
}
