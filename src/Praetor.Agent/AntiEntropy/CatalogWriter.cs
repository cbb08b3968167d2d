using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using Praetor.Agent.Local;
using Praetor.Agent.Registration;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.AntiEntropy;

/// <summary>
/// Writes out-of-sync entries to the catalog, and marks them as in sync. Only the anti-entropy loop may call it,
/// because concurrent calls could write an older version of a service after a newer version.
/// </summary>
internal sealed partial class CatalogWriter(
    LocalState local,
    IServerLink link,
    Func<LocalNode> node,
    Func<SyncTokens> tokens,
    SyncMetrics metrics,
    ILogger<AntiEntropyLoop> logger
)
{
    // The leader batches concurrent requests into one disk write, so 64 take little longer than one. Further requests
    // would only queue at the leader.
    private const int UnderWayMax = 64;

    // ACLs deny a renamed node until the leader has replaced its old name, which takes up to a minute after a crash.
    // This many early retries cover that minute. Later denials wait for the regular sync.
    private const int NodeRetriesMax = 4;

    private const string NodeInfo = "node info";

    private readonly RejectedRecords _rejected = new();
    private int _nodeDenials;

    /// <summary>Writes the entries that are out of sync. A rejected entry does not stop the others.</summary>
    public async ValueTask<WriteOutcome> WriteChangesAsync(CancellationToken cancellationToken)
    {
        // 1. With ACLs, write the node first. Changing the node needs a permission that service tokens lack.
        var outcome = new WriteOutcome();
        var isNodeFirst = tokens().AreEnforced;
        if (isNodeFirst)
        {
            await WriteAsync(PendingSync.OfNode, outcome, cancellationToken);
        }

        // 2. Remove the records that a live entry needs again under another spelling of the ID.
        if (SharedRecords.ListRemovals(local.View) is [_, ..] removals)
        {
            local.Change(SharedRecords.MarkUnsynced);
            await WriteAsync(new ConcurrentQueue<IReadOnlyList<PendingSync>>([removals]), outcome, cancellationToken);
        }

        // 3. Write the node's maintenance check. The services of a drained node would otherwise pass for a moment.
        if (local.View.Check(Maintenance.NodeCheckId) is { IsInSync: false })
        {
            PendingSync[] maintenance = [PendingSync.ForCheck(Maintenance.NodeCheckId)];
            await WriteAsync(
                new ConcurrentQueue<IReadOnlyList<PendingSync>>([maintenance]),
                outcome,
                cancellationToken
            );
        }

        // 4. Write the services and checks concurrently.
        var pending = new ConcurrentQueue<IReadOnlyList<PendingSync>>(_rejected.PlanRound(local.View));

        var writers = Enumerable
            .Range(0, Math.Min(UnderWayMax, pending.Count))
            .Select(_ => WriteAsync(pending, outcome, cancellationToken))
            .ToList();
        await Task.WhenAll(writers);

        // 5. Without ACLs, write the node last. Every registration above contains it, so it is usually in sync by now.
        if (!isNodeFirst && outcome.Unreachable is null)
        {
            await WriteAsync(PendingSync.OfNode, outcome, cancellationToken);
        }

        return outcome;
    }

    private async Task WriteAsync(
        ConcurrentQueue<IReadOnlyList<PendingSync>> pending,
        WriteOutcome outcome,
        CancellationToken cancellationToken
    )
    {
        while (pending.TryDequeue(out var items))
        {
            foreach (var item in items)
            {
                if (local.IsPaused || outcome.Unreachable is not null)
                {
                    return;
                }

                await WriteAsync(item, outcome, cancellationToken);
            }
        }
    }

    private ValueTask WriteAsync(PendingSync item, WriteOutcome outcome, CancellationToken cancellationToken) =>
        WriteAsync(SyncPlan.PlanStep(item, local.View, node(), tokens()), outcome, cancellationToken);

    private async ValueTask WriteAsync(SyncStep? step, WriteOutcome outcome, CancellationToken cancellationToken)
    {
        if (step is null)
        {
            return;
        }

        switch (await SendAsync(step, cancellationToken))
        {
            case null:
                _rejected.Note(step, isRejected: false);
                MarkSynced(step, rejection: "");
                break;
            case { Kind: RpcErrorKind.LeaderUnavailable or RpcErrorKind.Unavailable or RpcErrorKind.RateLimited } error:
                outcome.Unreachable = error;
                break;
            case { Kind: RpcErrorKind.PermissionDenied } error:
                metrics.Denied(step);
                _rejected.Note(step, isRejected: true);
                LogRejected(logger, Describe(step), error.Text);
                MarkSynced(step, error.Text);
                if (step is SyncStep.Register { Service: null, Checks: [] } && ++_nodeDenials <= NodeRetriesMax)
                {
                    outcome.HasFailures = true;
                }

                var fallback = DeniedChecks.PlanFallback(step, local.View, node(), tokens());
                await WriteAsync(fallback, outcome, cancellationToken);
                break;
            case { } error:
                LogItemFailed(logger, Describe(step), error.Text);
                if (_rejected.Note(step, isRejected: true))
                {
                    outcome.HasFailures = true;
                }

                // A rejected node stays out of sync, so that registrations still update it. Otherwise the catalog would
                // store this agent's services under any node that has the same name.
                if (step is not SyncStep.Register { Service: null, Checks: [] })
                {
                    MarkSynced(step, error.Text);
                }

                break;
        }
    }

    private async ValueTask<RpcError?> SendAsync(SyncStep step, CancellationToken cancellationToken) =>
        step switch
        {
            SyncStep.Register register => (
                await link.CallAsync(CatalogMethods.Register, register.Request, cancellationToken)
            ).Error,
            SyncStep.RemoveService remove => await RemoveAsync(remove.Request, remove.FallbackToken, cancellationToken),
            SyncStep.RemoveCheck remove => await RemoveAsync(remove.Request, remove.FallbackToken, cancellationToken),
            SyncStep.Withdraw { Request: var request } => await RemoveAsync(request, request.Token, cancellationToken),
            _ => throw new Foundation.InvariantException($"no step is a {step.GetType().Name}"),
        };

    private async ValueTask<RpcError?> RemoveAsync(
        DeregisterRequest request,
        string fallbackToken,
        CancellationToken cancellationToken
    )
    {
        var error = (await link.CallAsync(CatalogMethods.Deregister, request, cancellationToken)).Error;
        if (error?.Kind == RpcErrorKind.PermissionDenied && request.Token != fallbackToken)
        {
            error = (
                await link.CallAsync(
                    CatalogMethods.Deregister,
                    request with
                    {
                        Token = fallbackToken,
                    },
                    cancellationToken
                )
            ).Error;
        }

        return error?.Code == RpcErrorCode.NotRegistered ? null : error;
    }

    /// <summary>
    /// Marks the sent entries as in sync, even if the catalog rejected them. Otherwise the same request would be
    /// rejected up to hundreds of times a second. The next full sync finds the difference and retries.
    /// </summary>
    private void MarkSynced(SyncStep step, string rejection)
    {
        var wasNodeInSync = local.View.IsNodeInSync;
        switch (step)
        {
            case SyncStep.Register register:
                local.Change(view => WithSynced(view, register, rejection));
                break;
            case SyncStep.RemoveService remove:
                local.Change(view => view.RemoveDeleted(remove.Service));
                break;
            case SyncStep.RemoveCheck remove:
                local.Change(view => view.RemoveDeleted(remove.Check));
                break;
            case SyncStep.Withdraw withdraw when rejection.Length == 0:
                local.Change(view => view.MarkWithdrawn(withdraw.Cause));
                break;
        }

        if (rejection.Length > 0)
        {
            return;
        }

        // Scripts wait for this line, so log it even if the node was registered together with a service or check.
        if (!wasNodeInSync && local.View.IsNodeInSync && Describe(step) != NodeInfo)
        {
            LogNodeSynced(logger);
        }

        LogDone(step);
    }

    private void LogDone(SyncStep step)
    {
        switch (step)
        {
            case SyncStep.Register { Service: { } service }:
                LogServiceSynced(logger, service.Service.ID);
                break;
            case SyncStep.Register { Checks: [var check, ..] }:
                LogCheckSynced(logger, check.Check.CheckID);
                break;
            case SyncStep.RemoveService remove:
                LogServiceDeregistered(logger, remove.Service.Service.ID);
                break;
            case SyncStep.RemoveCheck remove:
                LogCheckDeregistered(logger, remove.Check.Check.CheckID);
                break;
            case SyncStep.Withdraw withdraw:
                LogWithdrawn(logger, withdraw.Cause.ServiceID, withdraw.Cause.CheckID);
                break;
            default:
                LogNodeSynced(logger);
                break;
        }
    }

    private static LocalView WithSynced(LocalView view, SyncStep.Register register, string rejection)
    {
        var settled = register.Service is { } service ? view.MarkSynced(service, rejection) : view;
        settled = register.Checks.Aggregate(settled, (rest, check) => rest.MarkSynced(check, rejection));
        // The rejection of a service does not mean that the node was rejected too. A request that skipped the node
        // does not cover a change of the node that happened while the request was in progress.
        var isAboutNode =
            !register.Request.SkipNodeUpdate && (rejection.Length == 0 || register is { Service: null, Checks: [] });
        return settled.IsNodeInSync || !isAboutNode ? settled : settled with { IsNodeInSync = true };
    }

    private static string Describe(SyncStep step) =>
        step switch
        {
            SyncStep.Register { Service: { } service } => $"service={service.Service.ID}",
            SyncStep.Register { Checks: [var check, ..] } => $"check={check.Check.CheckID}",
            SyncStep.RemoveService remove => $"service={remove.Service.Service.ID}",
            SyncStep.RemoveCheck remove => $"check={remove.Check.Check.CheckID}",
            SyncStep.Withdraw withdraw => $"service={withdraw.Cause.ServiceID}",
            _ => NodeInfo,
        };

    [LoggerMessage(LogLevel.Information, "Synced node info")]
    private static partial void LogNodeSynced(ILogger logger);

    [LoggerMessage(LogLevel.Information, "Synced service: service={Service}")]
    private static partial void LogServiceSynced(ILogger logger, string service);

    [LoggerMessage(LogLevel.Information, "Synced check: check={Check}")]
    private static partial void LogCheckSynced(ILogger logger, string check);

    [LoggerMessage(LogLevel.Information, "Deregistered service: service={Service}")]
    private static partial void LogServiceDeregistered(ILogger logger, string service);

    [LoggerMessage(LogLevel.Information, "Deregistered check: check={Check}")]
    private static partial void LogCheckDeregistered(ILogger logger, string check);

    [LoggerMessage(
        LogLevel.Warning,
        "Update of the catalog blocked by ACLs. The agent will retry at the next anti-entropy sync. "
            + "Check the ACL token's permissions: {What} error={Fault}"
    )]
    private static partial void LogRejected(ILogger logger, string what, string fault);

    [LoggerMessage(
        LogLevel.Warning,
        "The agent keeps a service out of the catalog, because ACLs denied the update of its critical check. "
            + "Register the service and the check again with a valid ACL token: service={Service} check={Check}"
    )]
    private static partial void LogWithdrawn(ILogger logger, string service, string check);

    [LoggerMessage(
        LogLevel.Error,
        "The catalog rejected the registration. The agent will retry at the next anti-entropy sync: {What} error={Fault}"
    )]
    private static partial void LogItemFailed(ILogger logger, string what, string fault);
}

/// <summary>The result of one round of catalog writes. Concurrent writers update it.</summary>
internal sealed class WriteOutcome
{
    private volatile RpcError? _unreachable;
    private volatile bool _hasFailures;

    /// <summary>The temporary error that made the round skip its remaining writes; null if there was none.</summary>
    public RpcError? Unreachable
    {
        get => _unreachable;
        set => _unreachable = value;
    }

    /// <summary>
    /// Whether an early retry may help: ACLs denied the node shortly after the start, or the catalog rejected an entry
    /// for the first time and for another reason.
    /// </summary>
    public bool HasFailures
    {
        get => _hasFailures;
        set => _hasFailures = value;
    }
}
