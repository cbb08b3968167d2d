using Microsoft.Extensions.Logging;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;

namespace Praetor.Agent.Membership;

/// <summary>
/// Lets a starting server look for an existing cluster before it bootstraps a new one. The <see cref="JoinLoop"/> is not
/// enough, because it tries one address after another, stops at the server's own address, and pauses for 30 seconds.
/// See docs/decisions/0022-a-raft-cluster-id.md.
/// </summary>
/// <param name="addresses">The entries of <c>retry_join</c>.</param>
/// <param name="duration">How long the search lasts, which is usually one election timeout.</param>
public sealed class ClusterSearch(
    GossipPool lan,
    IReadOnlyList<string> addresses,
    TimeSpan duration,
    TimeProvider time,
    ILogger<ClusterSearch> logger
)
{
    // Each address gets a few attempts, because a host that has just booted may lack DNS or a route for a moment.
    private const int Pauses = 5;

    private readonly bool _hasJoinAddresses = !addresses.All(lan.IsOwnAddress);
    private volatile bool _isOver;

    /// <summary>
    /// Whether the server may start a cluster of its own. Without join addresses, that is true as soon as the members
    /// from its gossip snapshot have shown that no other server is alive.
    /// </summary>
    public bool IsFinished => _isOver || !(_hasJoinAddresses || lan.IsRejoining || KnowsOtherServer);

    private bool KnowsOtherServer =>
        lan.View.Members.Any(it =>
            it.Status == MemberStatus.Alive
            && it.Name != lan.Name
            && it.Tags.GetValueOrDefault("role") == MemberRoles.Server
        );

    /// <summary>Tries all addresses in parallel, until the time is up.</summary>
    /// <param name="isAlone">Whether the server knows neither a leader nor another server.</param>
    /// <param name="discover">Finds the addresses for an entry that names a provider, as for the <see cref="JoinLoop"/>.</param>
    public async Task RunAsync(
        Func<bool> isAlone,
        Func<string, CancellationToken, Task<IReadOnlyList<string>>> discover,
        CancellationToken stopping
    )
    {
        using var timeout = new CancellationTokenSource(duration, time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, stopping);
        try
        {
            await WaitUntilAloneAsync(isAlone, ended.Token);
            var resolved = await JoinEntries.ResolveAsync(addresses, "LAN", discover, logger, ended.Token);
            await Task.WhenAll(resolved.Select(it => RetryAsync(it, isAlone, ended.Token)));
            await Task.Delay(Timeout.InfiniteTimeSpan, time, ended.Token);
        }
        catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
        {
            _isOver = true;
        }
    }

    /// <summary>The <see cref="JoinLoop"/> tries the same addresses, and logs their errors.</summary>
    private async Task RetryAsync(string address, Func<bool> isAlone, CancellationToken ended)
    {
        while (true)
        {
            await lan.JoinAsync([address], ignoresOldEvents: true, ended);
            await WaitUntilAloneAsync(isAlone, ended);
        }
    }

    private async Task WaitUntilAloneAsync(Func<bool> isAlone, CancellationToken ended)
    {
        do
        {
            await Task.Delay(duration / Pauses, time, ended);
        } while (!isAlone());
    }
}
