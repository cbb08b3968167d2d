using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Agent.Local;
using Praetor.Agent.Loops;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Services;

namespace Praetor.Agent.Checks;

/// <summary>
/// Sets the result of each alias check to the health of the aliased service or node. One loop recomputes the alias
/// checks that a change of the local health can affect, and all of them when an aliased remote node changes.
/// </summary>
/// <param name="local">The agent's services and checks.</param>
/// <param name="runner">Publishes the results.</param>
/// <param name="nodeName">The agent's own node.</param>
/// <param name="tokenOf">Returns the token for a check's queries to the servers.</param>
/// <param name="tokens">Resolves the permissions of a check's token.</param>
/// <param name="time">The clock for the timeout of token resolution.</param>
/// <param name="nodes">Watches the aliased remote nodes.</param>
/// <param name="wake">Raised when a remote node has changed.</param>
internal sealed class AliasChecks(
    LocalState local,
    CheckRunner runner,
    string nodeName,
    Func<CheckEntry, string> tokenOf,
    TokenResolver tokens,
    TimeProvider time,
    QueryWatches<RemoteNode, NodeHealth> nodes,
    WakeSignal wake
)
{
    // Four times the default output limit. Longer output is truncated, because two nodes whose checks alias each other
    // extend the output in every round.
    private const int RemoteOutputMax = 16 * 1024;

    private const string HiddenOutput =
        "An aliased check is failing. The ACL token of this check lacks permission to read the details.";

    // The timeout for resolving all tokens of a round, so that unreachable servers do not hold up the statuses.
    private static readonly TimeSpan TokensWaitMax = TimeSpan.FromSeconds(1);

    // Nothing reports that the servers are back, or that a token has gained a permission.
    private static readonly TimeSpan HiddenRetryPause = TimeSpan.FromSeconds(10);

    // When an output was first hidden since the last retry. The retry visits all checks.
    private long? _hiddenAt;

    /// <summary>Updates the alias checks until the agent stops.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var hasAliases = true;
        local.Changed += OnChanged;
        try
        {
            (ChangeTrail? Local, long Remote) seen = (null, -1L);
            while (true)
            {
                Volatile.Write(ref hasAliases, true);
                var view = local.View;
                var current = (Local: view.HealthChanges, Remote: nodes.Version);
                var untilRetry = _hiddenAt is { } at ? HiddenRetryPause - time.GetElapsedTime(at) : TimeSpan.MaxValue;
                var isRetry = untilRetry <= TimeSpan.Zero;

                // During a reload, the view lacks checks that may be critical. The last condition detects a reload that
                // has just ended. Each change and the end of a pause wake this loop.
                if ((current == seen && !isRetry) || local.IsPaused || local.View.HealthChanges != view.HealthChanges)
                {
                    Volatile.Write(ref hasAliases, view.HasAliasChecks || current != seen);
                    await wake.WaitAsync(isRetry ? TimeSpan.MaxValue : untilRetry, stopping);
                    continue;
                }

                var changed = current.Remote == seen.Remote && !isRetry ? current.Local.ListSince(seen.Local) : null;
                _hiddenAt = isRetry ? null : _hiddenAt;
                seen = current;
                nodes.Follow(view.NodeAliasChecks.Where(IsRemote).Select(GetTargetNode).ToHashSet(), stopping);
                await UpdateAsync(view, changed, stopping);
            }
        }
        finally
        {
            local.Changed -= OnChanged;
            await nodes.StopAsync();
        }

        // Most agents have no alias checks. The loop wakes once more after the last one is removed, to end its watches.
        void OnChanged()
        {
            if (local.View.HasAliasChecks || Volatile.Read(ref hasAliases))
            {
                wake.Raise();
            }
        }
    }

    /// <param name="view">The agent's services and checks.</param>
    /// <param name="changed">The IDs of the services whose health has changed; null for all.</param>
    /// <param name="stopping">Ends the round.</param>
    private async ValueTask UpdateAsync(LocalView view, SortedSet<string>? changed, CancellationToken stopping)
    {
        if (!view.HasAliasChecks)
        {
            return;
        }

        using var timeout = new ResettableTimeout(TokensWaitMax, time, stopping);
        var nodeFailure = AliasHealth.FindNodeFailure(view, FindInnerResult);
        foreach (var entry in AliasHealth.ListAffected(view, changed))
        {
            var found = IsRemote(entry)
                ? FindRemoteResult(entry)
                : await HideForbiddenOutputAsync(
                    AliasHealth.ComputeResult(
                        view,
                        entry.Check.CheckID,
                        GetCheckType(entry),
                        nodeFailure,
                        FindInnerResult
                    ),
                    entry,
                    timeout
                );
            if (found is { } result)
            {
                runner.Publish(entry.Check.CheckID, entry.Registration, result.Status, result.Output, runner.Now);
            }
        }
    }

    /// <summary>
    /// An alias check from the API shows the names and outputs of other checks only if its token may read them. The
    /// status is always shown.
    /// </summary>
    private async ValueTask<ProbeResult> HideForbiddenOutputAsync(
        AliasResult found,
        CheckEntry entry,
        ResettableTimeout timeout
    )
    {
        if (entry.Source == EntrySource.File || !found.Quoted.Any())
        {
            return found.Result;
        }

        try
        {
            var token = entry.Token.Length > 0 ? entry.Token : tokens.AgentTokens[AgentTokenKind.Default];
            if (
                (await tokens.ResolveAsync(token, timeout.Token)).TryGet(out var permissions, out _)
                && found.Quoted.All(it =>
                    it.ServiceID.Length > 0
                        ? permissions.CanReadService(it.ServiceName)
                        : permissions.CanReadNode(nodeName)
                )
            )
            {
                return found.Result;
            }
        }
        catch (OperationCanceledException) when (timeout.IsOver)
        {
            // The permissions are unknown, so the output is hidden.
        }

        _hiddenAt ??= time.GetTimestamp();
        return found.Result with { Output = HiddenOutput };
    }

    /// <summary>The result; null while nothing is known about the other node.</summary>
    private ProbeResult? FindRemoteResult(CheckEntry entry)
    {
        // As in Consul, a single error changes nothing, because it is normal when a server restarts.
        if (nodes.FindRepeatedError(GetTargetNode(entry)) is { } error)
        {
            return new(HealthStatus.Critical, $"Failure checking aliased node or service: {error.Text}");
        }

        if (nodes.Find(GetTargetNode(entry)) is not { } health)
        {
            return null;
        }

        var result = AliasHealth.ComputeResult(health, GetCheckType(entry));
        return result with { Output = CheckOutput.Shorten(result.Output, RemoteOutputMax) };
    }

    /// <summary>The result of a nested alias check that targets another node; null if it targets this node.</summary>
    private ProbeResult? FindInnerResult(CheckEntry entry) =>
        IsRemote(entry) ? FindRemoteResult(entry) ?? new ProbeResult(entry.Check.Status, entry.Check.Output) : null;

    private bool IsRemote(CheckEntry entry) =>
        GetCheckType(entry).AliasNode is { Length: > 0 } name && !NameCase.Same(name, nodeName);

    private RemoteNode GetTargetNode(CheckEntry entry) => new(GetCheckType(entry).AliasNode, tokenOf(entry));

    private static CheckType GetCheckType(CheckEntry entry) => entry.Type!; // An alias check has one.
}
