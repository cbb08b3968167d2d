using Microsoft.Extensions.Logging;
using Praetor.Agent.Local;
using Praetor.Agent.Loops;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Text;
using Praetor.Links;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;

namespace Praetor.Agent.AntiEntropy;

/// <summary>
/// Keeps the catalog equal to the local state: writes every change at once, and now and then compares everything, since
/// the catalog may have been changed by others or restored from a snapshot.
/// </summary>
/// <remarks>
/// Works in rounds. A round writes all changes made before it began, several at once; changes made meanwhile are for
/// the next round. API requests wait for the end of a round (<see cref="FlushAsync"/>), so that many concurrent
/// requests share one.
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
    // Filters that leave only what tells whose node it is.
    private const string NoServices = "ID == ``";
    private const string OnlySerfHealth = $"CheckID == {CatalogComparison.SerfHealth}";

    private static readonly GoDuration StaleMax = GoDuration.FromSeconds(2);

    // As often as Consul: attempts without a leader follow each other faster here.
    private static readonly TimeSpan FailureLogInterval = TimeSpan.FromSeconds(15);

    private readonly CatalogWriter _writer = new(local, link, localNode, tokens, metrics, logger);
    private readonly WakeSignal _wake = new(time);
    private readonly RateLimitedLog _failed = new(time, FailureLogInterval);
    private readonly long _started = time.GetTimestamp();
    private volatile bool _comparesSoon;
    private volatile string? _rejection;
    private volatile bool _isCutOff;
    private TimeSpan _fullDue;
    private TimeSpan _retryDue;
    private int _failures;
    private bool _readsFromLeader = true;

    // Whether the last comparison that the servers answered has found the node to be this agent's.
    private bool _hasNode;

    // Whether the comparison under way may lack records that the catalog has.
    private bool _isPartial;

    // Guards the fields below.
    private readonly Lock _gate = new();
    private List<TaskCompletionSource> _flushes = [];
    private bool _isEnded;

    /// <summary>
    /// Why the catalog does not let this agent sync its node at all, for example because another agent has its name;
    /// otherwise null. From any thread.
    /// </summary>
    public string? Rejection => _rejection;

    /// <summary>Whether the last sync was a retry, and reached no server. Any thread may read it.</summary>
    public bool IsCutOff => _isCutOff;

    private TimeSpan Now => time.GetElapsedTime(_started);

    /// <summary>Compares and writes until stopping.</summary>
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

    /// <summary>Stops all writes for good, and lets no request wait for them. From any thread.</summary>
    public void StopWriting()
    {
        _ = local.Pause();
        Complete(TakeFlushes(isEnded: true));
    }

    /// <summary>
    /// Has everything compared soon: there is a new leader, which may accept what the last one could not, or a server
    /// joined, which may have lost its data. From any thread; does not wait.
    /// </summary>
    public void CompareSoon()
    {
        _comparesSoon = true;
        _wake.Raise();
    }

    /// <summary>
    /// Completes when every change made before the call is in the catalog, or was refused there; without a leader after
    /// <see cref="SyncSettings.HoldMax"/>, and the changes follow later. From any thread.
    /// </summary>
    /// <param name="cancellationToken">Ends the wait, not the writing.</param>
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
            _readsFromLeader = true;
            // With jitter, because all agents of the datacenter learn of it at the same moment.
            var soon = Now + SyncTiming.Soon(members(), random);
            _retryDue = soon < _retryDue ? soon : _retryDue;
            _fullDue = soon < _fullDue ? soon : _fullDue;
        }

        var flushes = TakeFlushes(isEnded: false);
        try
        {
            // A client that waits is a reason to try now, although the last attempt failed a moment ago.
            if (Now >= _retryDue || flushes.Count > 0)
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
        // After a failure it is unknown which requests were applied, so that everything is compared.
        var isFull = _failures > 0 || Now >= _fullDue;
        var error = isFull ? await CompareAsync(stopping) : null;
        _rejection = error is { Kind: RpcErrorKind.Other or RpcErrorKind.PermissionDenied } ? error.Text : null;
        _hasNode = error is null || (_hasNode && error.Kind != RpcErrorKind.Other);
        // Services have tokens of their own, which may be valid although the agent's is not. And another process on
        // this machine can use up the servers' memory for replies, which must not keep the health of the services from
        // the catalog.
        var outcome =
            error is null or { Kind: RpcErrorKind.PermissionDenied }
            || (_hasNode && error.Kind == RpcErrorKind.RateLimited)
                ? await _writer.WriteChangesAsync(stopping)
                : null;
        error ??= outcome?.Unreachable;
        _isCutOff = _failures > 0 && error?.Kind == RpcErrorKind.Unavailable;
        var retry = SyncTiming.Retry(members(), random);
        if (error is null)
        {
            _failures = 0;
            _readsFromLeader &= !isFull;
            _retryDue = TimeSpan.Zero;
            _fullDue = isFull ? Now + SyncTiming.NextFull(settings.Interval, members(), random) : _fullDue;
            _fullDue = outcome is { HasFailures: true } && Now + retry < _fullDue ? Now + retry : _fullDue;
            return;
        }

        if (error.Kind == RpcErrorKind.LeaderUnavailable)
        {
            retry = SyncTiming.RetryWithoutLeader(_failures, retry);
        }

        if (_failed.IsDue(out _))
        {
            LogFailed(logger, error.Text);
        }

        _failures++;
        _retryDue = Now + retry;
    }

    /// <summary>Marks in the local state what differs from the catalog.</summary>
    /// <returns>Why the catalog could not be read, or does not give this agent its node; otherwise null.</returns>
    private async ValueTask<RpcError?> CompareAsync(CancellationToken cancellationToken)
    {
        var current = localNode();
        var request = new NodeSpecificRequest
        {
            Datacenter = current.Datacenter,
            Node = current.Name,
            Token = tokens().OwnToken,
            // A server that has just started or joined answers stale reads before it has the whole state. The agent
            // would register services that are there, and overwrite tags that others have changed.
            AllowStale = !_readsFromLeader && _failures == 0,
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

        if (await ClaimNodeAsync(remote.Node, current, cancellationToken) is { } refusal)
        {
            return refusal;
        }

        var checks = await ReadAsync(HealthMethods.NodeChecks, request, OnlySerfHealth, cancellationToken);
        if (!checks.TryGet(out var remoteChecks, out error))
        {
            return error;
        }

        // New facts: the agent may have joined while the calls waited for a server.
        if (remote.Node is { } node && CatalogComparison.IsOfAnotherAgent(node, remoteChecks.HealthChecks, localNode()))
        {
            return RpcError.Invalid($"Node name {node.Name} is in use by a running agent at {node.Address}");
        }

        local.Change(view => CatalogComparison.Compare(view, current, remote, remoteChecks.HealthChecks, _isPartial));
        return null;
    }

    /// <summary>
    /// Others can put more on the node than fits a reply. The agent then sees none of its own records, and writes them
    /// all.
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
    /// A node with this agent's name and another ID may be that of a second machine. Removals name only the node, so
    /// they would delete that machine's services and checks. So nothing is compared or written before the catalog has
    /// given this agent the name, which it refuses while the other node is healthy.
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

        // Returned as another error: after a denial the loop would go on, and write services to the other machine's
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

        if (_failures > 0)
        {
            return _retryDue - Now;
        }

        var full = _fullDue - Now;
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

    [LoggerMessage(EventId = 11204, Level = LogLevel.Error, Message = "failed to sync remote state: error={Fault}")]
    private static partial void LogFailed(ILogger logger, string fault);

    [LoggerMessage(
        EventId = 11206,
        Level = LogLevel.Warning,
        Message = "Cannot read this node's records in the catalog, so the agent registers its local state again: method={Method} error={Fault}"
    )]
    private static partial void LogTooLong(ILogger logger, string method, string fault);
}

/// <summary>The settings of anti-entropy from the agent's configuration.</summary>
/// <param name="Interval">The least time between two comparisons of everything.</param>
/// <param name="HoldMax">
/// How long an API request waits for its change to reach the catalog (<c>rpc_hold_timeout</c>).
/// </param>
internal sealed record SyncSettings(TimeSpan Interval, TimeSpan HoldMax);
