using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Model.Catalog;
using Praetor.Model.ExternalChecks;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Model.Transactions;
using Praetor.Model.Versions;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.ExternalChecks;

/// <summary>The leader task for the checks of external nodes. It drives <see cref="ExternalCheckCore"/>.</summary>
internal sealed partial class ExternalCheckLoop(
    StateStore store,
    Proposals proposals,
    ServerDirectory servers,
    IExternalProber prober,
    TimeProvider time,
    ILogger<ExternalCheckLoop> logger
)
{
    // Deletions share a disk sync, but must leave room in Raft's queue for other writes. Further deletions wait.
    private const int DeletionsMax = 128;

    // A fixed pause bounds how often a busy catalog is read. It is short compared with the minimum interval of 1 s.
    private static readonly TimeSpan RoundPause = TimeSpan.FromMilliseconds(200);

    public void AddTo(LeaderTasks tasks, Random random) => tasks.Add("external checks", term => RunAsync(random, term));

    /// <summary>Starts over after a restore and after each change of the setting.</summary>
    private async Task RunAsync(Random random, CancellationToken term)
    {
        while (true)
        {
            using var setting = new WatchSet();
            if (ReadNetworks(setting) is { Count: > 0 } networks)
            {
                await RunChecksAsync(new ExternalCheckCore(random), networks, setting.Changed, term);
            }
            else
            {
                // Firewalls and certificates can change while the checks are off, so each check must pass again.
                await DeletePassesAsync(PassRecords.ListKeys(store.View()), term);
                await setting.WaitAsync(term);
            }

            term.ThrowIfCancellationRequested();
        }
    }

    /// <summary>
    /// Ignores the setting at Consul's cluster version. Consul keeps the setting, but a Consul leader does not require
    /// <c>node:write</c> for a definition.
    /// </summary>
    private List<IPNetwork> ReadNetworks(WatchSet watch)
    {
        var view = store.View();
        var networks = ExternalCatalog.GetNetworks(view, watch);
        return
            networks.Count > 0
            && VersionRecord.Read(view.SystemMetadata(watch, VersionRecord.MetadataKey).Value).Version
                >= ClusterVersions.V1
            ? [.. networks.Select(ExternalCheckSetting.ParseNetwork).OfType<IPNetwork>()]
            : [];
    }

    /// <summary>
    /// Each round reads the catalog if it has changed, starts the due probes, and stores the finished results.
    /// </summary>
    private async Task RunChecksAsync(
        ExternalCheckCore core,
        List<IPNetwork> allowed,
        Task settingChanged,
        CancellationToken term
    )
    {
        using var probing = new CancellationTokenSource();
        var started = time.GetTimestamp();
        var running = new List<Probe>();
        WatchSet? catalog = null;
        try
        {
            while (!settingChanged.IsCompleted)
            {
                var now = time.GetElapsedTime(started);
                if (catalog is null || catalog.Changed.IsCompleted)
                {
                    catalog?.Dispose();
                    catalog = new WatchSet();
                    core.Update(ExternalCatalog.ListChecks(store.View(), catalog), now);
                    await DeletePassesAsync(core.ListObsoletePasses(store.View()), term);
                }

                ProbeNetworks? networks = null;
                while (running.Count < prober.ConcurrencyMax && core.TakeDue(now) is { Due.Probe: { } type } run)
                {
                    networks ??= new ProbeNetworks(allowed, servers.ListAddresses());
                    running.Add(new Probe(run, prober.ProbeAsync(type, networks, probing.Token)));
                }

                await StoreResultsAsync(core, running, now, term);
                await Task.Delay(RoundPause, time, term);
            }
        }
        finally
        {
            catalog?.Dispose();
            probing.Cancel();
            try
            {
                await Task.WhenAll(running.Select(static it => it.Result));
            }
            catch (OperationCanceledException)
            {
                // A cancelled probe has no result, so its check keeps its status.
            }
        }
    }

    private async Task DeletePassesAsync(IEnumerable<string> keys, CancellationToken term)
    {
        foreach (var batch in keys.Chunk(DeletionsMax))
        {
            await Task.WhenAll(batch.Select(key => WritePassAsync(key, hasPassed: false, term)));
        }
    }

    private async Task WritePassAsync(string key, bool hasPassed, CancellationToken term)
    {
        var command = PassRecords.CreateCommand(key, hasPassed);
        var result = await proposals.ProposeAsync(MessageType.SystemMetadata, command, CommandAuthor.None, term);
        if (result.Error is { } error)
        {
            LogPassNotWritten(logger, key, error.Text);
        }
    }

    /// <summary>Each result has its own transaction, so that a conflict on one check cannot hold up others.</summary>
    private async Task StoreResultsAsync(
        ExternalCheckCore core,
        List<Probe> running,
        TimeSpan now,
        CancellationToken term
    )
    {
        var writes = new List<Task>();
        var byCompletion = running.ToLookup(static it => it.Result.IsCompleted);
        running.Clear();
        running.AddRange(byCompletion[false]);
        foreach (var (run, probe) in byCompletion[true])
        {
            var result = await probe;
            if (core.FindFirstPass(run, result, store.View()) is { } key)
            {
                writes.Add(WritePassAsync(key, hasPassed: true, term));
            }

            if (core.Complete(run, result, store.View(), now) is { Count: > 0 } operations)
            {
                writes.Add(StoreAsync(run.Check, operations, term));
            }
        }

        await Task.WhenAll(writes);
    }

    private async Task StoreAsync(HealthCheck check, IReadOnlyList<TxnOp> operations, CancellationToken term)
    {
        var result = await proposals.ProposeTxnAsync(new() { Ops = operations }, CommandAuthor.None, term);
        if (
            result.Error?.Code == RpcErrorCode.QuotaExceeded
            && operations is [{ Check.Check: { Output: not "" } update }]
            && update.Status != check.Status
        )
        {
            // As for an agent's check, a change of health is stored without its output if the quota has no room.
            await StoreAsync(check, ExternalCheckCore.CreateUpdate(update with { Output = "" }), term);
        }
        else if (
            (result.Error?.Text ?? (result.Value.Errors is [var conflict, ..] ? conflict.What : null)) is { } error
        )
        {
            LogNotStored(logger, check.Node, check.CheckID, error);
        }
        else if (operations[^1].Service is not null)
        {
            LogDeregistered(logger, check.Node, check.ServiceID, check.CheckID);
        }
        else if (operations is [{ Check.Check.Status: var status }] && status != check.Status)
        {
            // The output is not logged, because its URL can contain a secret.
            var level = status == HealthStatus.Passing ? LogLevel.Information : LogLevel.Warning;
            LogStatusChanged(logger, level, check.Node, check.CheckID, status);
        }
    }

    [LoggerMessage(
        LogLevel.Debug,
        "The result of an external check was not stored. A later run will try again: node={Node} check={Check} error={Error}"
    )]
    private static partial void LogNotStored(ILogger logger, string node, string check, string error);

    [LoggerMessage(
        LogLevel.Information,
        "Deregistered an external service whose check was critical for too long: node={Node} service={Service} check={Check}"
    )]
    private static partial void LogDeregistered(ILogger logger, string node, string service, string check);

    [LoggerMessage("An external check changed its status: node={Node} check={Check} status={Status}")]
    private static partial void LogStatusChanged(
        ILogger logger,
        LogLevel level,
        string node,
        string check,
        string status
    );

    [LoggerMessage(
        LogLevel.Debug,
        "The record that an external check has passed was not updated. A leader will try again: key={Key} error={Error}"
    )]
    private static partial void LogPassNotWritten(ILogger logger, string key, string error);

    private sealed record Probe(ExternalRun Run, Task<ExternalResult> Result);
}
