using Microsoft.Extensions.Logging;
using Praetor.Agent.Local;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.AntiEntropy;

/// <summary>
/// Keeps the catalog in sync with the local state. It writes every change immediately. It also runs a periodic full
/// sync, because the catalog may have been changed by other clients or restored from a snapshot.
/// </summary>
/// <remarks>
/// The loop works in rounds. A round concurrently writes the changes that were made before it began. Later changes wait
/// for the next round. API requests wait for the end of a round (<see cref="FlushAsync"/>), so concurrent requests
/// share a round.
/// </remarks>
internal sealed partial class AntiEntropyLoop(
    LocalState local,
    IServerLink link,
    Func<LocalNode> localNode,
    Func<SyncTokens> tokens,
    Func<int> members,
    SyncSettings settings,
    SyncMetrics metrics,
    TimeProvider time,
    Random random,
    ILogger<AntiEntropyLoop> logger
)
{
    // These filters reduce a reply to the data that shows which agent owns the node.
    private const string NoServices = "ID == ``";
    private const string OnlySerfHealth = $"CheckID == {CatalogComparison.SerfHealth}";

    private static readonly GoDuration StaleMax = GoDuration.FromSeconds(2);

    // Logs failures only as often as Consul does, although this agent retries faster while there is no leader.
    private static readonly TimeSpan FailureLogInterval = TimeSpan.FromSeconds(15);

    private readonly CatalogWriter _writer = new(local, link, localNode, tokens, metrics, logger);
    private readonly SyncSchedule _schedule = new(settings.Interval, random);
    private readonly WakeSignal _wake = new(time);
    private readonly RateLimitedLog _failed = new(time, FailureLogInterval);
    private readonly long _started = time.GetTimestamp();
    private volatile bool _comparesSoon;
    private volatile string? _rejection;
    private volatile bool _isCutOff;

    // Whether the current full sync may see only some of the node's catalog records.
    private bool _isPartial;

    // Guards the fields below.
    private readonly Lock _gate = new();
    private List<TaskCompletionSource> _flushes = [];
    private bool _isEnded;

    /// <summary>
    /// Why the catalog rejects the whole node, for example because another agent has its name. Null if the node is not
    /// rejected. Thread-safe.
    /// </summary>
    public string? Rejection => _rejection;

    /// <summary>Whether the last sync was a retry, and reached no server. Any thread may read it.</summary>
    public bool IsCutOff => _isCutOff;

    private TimeSpan Now => time.GetElapsedTime(_started);

    /// <summary>Syncs the local state until the agent stops.</summary>
    /// <param name="now">
    /// The clock of the local state's <see cref="CheckEntry.OutputDue"/>: time since the agent's start.
    /// </param>
    /// <param name="stopping">Ends the loop.</param>
    public async Task RunAsync(Func<TimeSpan> now, CancellationToken stopping)
    {
        local.Changed += _wake.Raise;
        try
        {
            while (true)
            {
                if (!local.IsPaused)
                {
                    local.Change(view => view.WithOutputsDue(now()));
                    await RoundAsync(stopping);
                }

                await _wake.WaitAsync(TimeToNext(now), stopping);
            }
        }
        finally
        {
            local.Changed -= _wake.Raise;
            Complete(TakeFlushes(isEnded: true));
        }
    }

    /// <summary>Permanently stops all writes, and releases the requests that wait for them. Thread-safe.</summary>
    public void StopWriting()
    {
        _ = local.Pause();
        Complete(TakeFlushes(isEnded: true));
    }

    /// <summary>
    /// Schedules an early full sync. A new leader may accept writes that the previous leader could not, and a server
    /// that has joined may have lost its data. Thread-safe and non-blocking.
    /// </summary>
    public void CompareSoon()
    {
        _comparesSoon = true;
        _wake.Raise();
    }

    /// <summary>
    /// Completes when the catalog has accepted or rejected every change that was made before the call. Without a
    /// leader, it completes after <see cref="SyncSettings.HoldMax"/>, and the changes are written later. Thread-safe.
    /// </summary>
    /// <param name="cancellationToken">Cancels the wait, but not the writes.</param>
    public async ValueTask FlushAsync(CancellationToken cancellationToken)
    {
        var flush = Waiting.NewSignal();
        lock (_gate)
        {
            if (_isEnded)
            {
                return;
            }

            _flushes.Add(flush);
        }

        _wake.Raise();
        await Waiting.ForAsync(flush, settings.HoldMax, time, cancellationToken);
    }

    private async ValueTask RoundAsync(CancellationToken stopping)
    {
        if (_comparesSoon)
        {
            _comparesSoon = false;
            _schedule.CompareSoon(Now, members());
        }

        var flushes = TakeFlushes(isEnded: false);
        try
        {
            // If a client is waiting, retry now, even if the last attempt has just failed.
            if (!_schedule.IsWaiting(Now) || flushes.Count > 0)
            {
                await SyncAsync(stopping);
            }
        }
        finally
        {
            Complete(flushes);
        }
    }

    private async ValueTask SyncAsync(CancellationToken stopping)
    {
        var isFull = _schedule.NeedsFullSync(Now);
        var error = isFull ? await CompareAsync(stopping) : null;
        _rejection = error is { Kind: RpcErrorKind.Other or RpcErrorKind.PermissionDenied } ? error.Text : null;
        var mayWrite = _schedule.RecordComparison(error?.Kind);
        var outcome = mayWrite ? await _writer.WriteChangesAsync(stopping) : null;
        if ((error ?? outcome?.Unreachable) is { } failure)
        {
            RecordFailure(failure);
        }
        else
        {
            RecordSuccess(isFull, outcome is { HasFailures: true });
        }

        _isCutOff = _schedule.IsCutOff;
    }

    private void RecordFailure(RpcError failure)
    {
        _schedule.RecordFailure(failure.Kind, Now, members());
        if (_failed.IsDue(out _))
        {
            LogFailed(logger, failure.Text);
        }
    }

    private void RecordSuccess(bool isFull, bool hasRejections)
    {
        if (isFull)
        {
            _schedule.RecordFullSync(Now, members());
        }

        if (hasRejections)
        {
            _schedule.RecordRejections(Now, members());
        }
    }

    /// <summary>Marks the local entries that differ from the catalog.</summary>
    /// <returns>
    /// An error if the catalog could not be read or this agent does not own its node; otherwise null.
    /// </returns>
    private async ValueTask<RpcError?> CompareAsync(CancellationToken cancellationToken)
    {
        var current = localNode();
        var request = new NodeSpecificRequest
        {
            Datacenter = current.Datacenter,
            Node = current.Name,
            Token = tokens().OwnToken,
            AllowStale = _schedule.State == SyncState.Confirmed,
            MaxStaleDuration = StaleMax,
        };
        _isPartial = tokens().AreEnforced;
        var services = await ReadAsync(CatalogMethods.NodeServiceList, request, NoServices, cancellationToken);
        if (!services.TryGet(out var reply, out var error))
        {
            return error;
        }

        // For a name that they do not know, servers return the node whose ID begins with that name.
        var remote = reply.NodeServices;
        if (remote.Node is { } found && !NameCase.Same(found.Name, current.Name))
        {
            remote = new NodeServiceList();
        }

        if (await ClaimNodeAsync(remote.Node, current, cancellationToken) is { } rejection)
        {
            return rejection;
        }

        var checks = await ReadAsync(HealthMethods.NodeChecks, request, OnlySerfHealth, cancellationToken);
        if (!checks.TryGet(out var remoteChecks, out error))
        {
            return error;
        }

        // Read the local node again, because the agent may have joined while the calls waited for a server.
        if (remote.Node is { } node && CatalogComparison.IsOfAnotherAgent(node, remoteChecks.HealthChecks, localNode()))
        {
            return RpcError.Invalid($"Node name {node.Name} is in use by a running agent at {node.Address}");
        }

        local.Change(view => CatalogComparison.Compare(view, current, remote, remoteChecks.HealthChecks, _isPartial));
        return null;
    }

    /// <summary>
    /// Repeats the read with a filter if other clients have registered more on the node than fits in a reply. The agent
    /// then sees none of its own records, and writes them all.
    /// </summary>
    private async ValueTask<RpcResult<TReply>> ReadAsync<TReply>(
        RpcMethod<NodeSpecificRequest, TReply> method,
        NodeSpecificRequest request,
        string shortFilter,
        CancellationToken cancellationToken
    )
    {
        var result = await link.CallAsync(method, request, cancellationToken);
        if (result.Error is not { IsTooLarge: true } error)
        {
            return result;
        }

        LogTooLong(logger, method.Name, error.Text);
        _isPartial = true;
        return await link.CallAsync(method, request with { Filter = shortFilter }, cancellationToken);
    }

    /// <summary>
    /// Registers the node first if the catalog has its name with another ID, which may belong to a second host.
    /// Deregistrations identify a node only by name, so a sync would delete that host's services and checks. The sync
    /// therefore waits for this registration, which the catalog rejects while the other node is healthy.
    /// </summary>
    private async ValueTask<RpcError?> ClaimNodeAsync(
        Node? known,
        LocalNode current,
        CancellationToken cancellationToken
    )
    {
        if (known is not { ID.Length: > 0 } || NameCase.Same(known.ID, current.Id))
        {
            return null;
        }

        var request = SyncPlan.NodeRegistration(local.View with { IsNodeInSync = false }, current, tokens());
        var error = (await link.CallAsync(CatalogMethods.Register, request, cancellationToken)).Error;

        // Change the kind of error. After a denial, the loop would continue and write services to the other host's
        // node.
        return error is { Kind: RpcErrorKind.PermissionDenied } ? RpcError.Invalid(error.Text) : error;
    }

    /// <summary>How long the loop may sleep if nothing wakes it.</summary>
    private TimeSpan TimeToNext(Func<TimeSpan> now)
    {
        if (local.IsPaused)
        {
            return TimeSpan.MaxValue;
        }

        var full = _schedule.FullSyncDue - Now;
        if (_schedule.State == SyncState.Retrying)
        {
            return full;
        }

        return local.View.NextOutputDue - now() is { } output && output < full ? output : full;
    }

    private List<TaskCompletionSource> TakeFlushes(bool isEnded)
    {
        lock (_gate)
        {
            _isEnded = isEnded;
            var flushes = _flushes;
            _flushes = [];
            return flushes;
        }
    }

    private static void Complete(List<TaskCompletionSource> flushes)
    {
        foreach (var flush in flushes)
        {
            flush.TrySetResult();
        }
    }

    [LoggerMessage(LogLevel.Error, "failed to sync remote state: error={Fault}")]
    private static partial void LogFailed(ILogger logger, string fault);

    [LoggerMessage(
        LogLevel.Warning,
        "Cannot read this node's records in the catalog, so the agent registers its local state again: method={Method} error={Fault}"
    )]
    private static partial void LogTooLong(ILogger logger, string method, string fault);
}

/// <summary>The settings of anti-entropy from the agent's configuration.</summary>
/// <param name="Interval">The minimum time between regular full syncs.</param>
/// <param name="HoldMax">
/// How long an API request waits for its change to reach the catalog (<c>rpc_hold_timeout</c>).
/// </param>
internal sealed record SyncSettings(TimeSpan Interval, TimeSpan HoldMax);
