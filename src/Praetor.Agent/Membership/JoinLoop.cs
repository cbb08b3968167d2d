using Microsoft.Extensions.Logging;
using Praetor.Foundation.Text;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;

namespace Praetor.Agent.Membership;

/// <summary>Tries to join the addresses in <c>retry_join</c> until one responds.</summary>
/// <param name="pool">The pool to join.</param>
/// <param name="label">The pool's name in logs: LAN or WAN.</param>
/// <param name="settings">The addresses, and how often to retry.</param>
/// <param name="discover">
/// Finds the addresses for an entry that names a provider (<c>provider=aws ...</c>). Throws <see cref="IOException"/>
/// if it cannot.
/// </param>
/// <param name="time">For the pauses.</param>
/// <param name="giveUp">Called when the last attempt failed; stops the agent.</param>
/// <param name="logger">For attempts and results.</param>
public sealed partial class JoinLoop(
    GossipPool pool,
    string label,
    JoinSettings settings,
    Func<string, CancellationToken, Task<IReadOnlyList<string>>> discover,
    TimeProvider time,
    Action<string> giveUp,
    ILogger<JoinLoop> logger
)
{
    // Without a minimum, a retry_interval of zero would keep a healthy agent busy.
    private static readonly GoDuration RejoinPauseMin = GoDuration.FromSeconds(1);

    /// <summary>Retries until an address responds, the attempts are used up, or the agent stops.</summary>
    /// <returns>
    /// False if the attempts are used up; true if the pool is joined, or there is no address to join.
    /// </returns>
    public async Task<bool> RunAsync(CancellationToken stopping)
    {
        for (var attempt = 1; settings.Addresses.Count > 0; attempt++)
        {
            var result = await JoinAsync(stopping);
            if (result.Joined > 0)
            {
                return true;
            }

            if (settings.AttemptsMax > 0 && attempt >= settings.AttemptsMax)
            {
                giveUp($"agent: max join retry exhausted, exiting ({label})");
                return false;
            }

            LogNotJoined(logger, label, DescribeErrors(result), settings.Pause);
            await Task.Delay(settings.Pause.ToTimeSpan(), time, stopping);
        }

        return true;
    }

    /// <summary>
    /// Joins the addresses again whenever the agent has lost all servers, unless the agent is leaving. Gossip itself
    /// retries only the old addresses of failed members, and so never finds the servers that have replaced them.
    /// </summary>
    /// <remarks>
    /// The limit of attempts does not apply, because an outage of the servers must not terminate all client agents.
    /// </remarks>
    public async Task RejoinAsync(Func<bool> hasLostServers, CancellationToken stopping)
    {
        var pause = settings.Pause > RejoinPauseMin ? settings.Pause : RejoinPauseMin;
        while (settings.Addresses.Count > 0)
        {
            await Task.Delay(pause.ToTimeSpan(), time, stopping);
            if (pool.View.Find(pool.Name)?.Status != MemberStatus.Alive || !hasLostServers())
            {
                continue;
            }

            LogServersLost(logger);
            if (await JoinAsync(stopping) is { Joined: 0 } result)
            {
                LogNotJoined(logger, label, DescribeErrors(result), pause);
            }
        }
    }

    private static string DescribeErrors(JoinResult result)
    {
        var errors =
            result.Errors.Count > 0
                ? string.Join("; ", result.Errors)
                : "the providers in retry_join found no address. If a lookup has failed, the log has its error before this line";
        return result.LacksKey
            ? $"{errors}. This agent lacks the cluster's gossip key. If `praetor join` has set up the node, run `praetor join -repair` on it"
            : errors;
    }

    private async Task<JoinResult> JoinAsync(CancellationToken stopping)
    {
        var addresses = await JoinEntries.ResolveAsync(settings.Addresses, label, discover, logger, stopping);
        LogJoining(logger, label, string.Join(", ", addresses));
        var result = await pool.JoinAsync(addresses, ignoresOldEvents: true, stopping);
        if (result.Joined > 0)
        {
            LogJoined(logger, label, result.Joined);
        }

        return result;
    }

    [LoggerMessage(
        LogLevel.Information,
        "This agent knows no live server to connect to, so it tries the addresses in retry_join again"
    )]
    private static partial void LogServersLost(ILogger logger);

    [LoggerMessage(LogLevel.Information, "({Pool}) joining: addresses={Addresses}")]
    private static partial void LogJoining(ILogger logger, string pool, string addresses);

    [LoggerMessage(LogLevel.Information, "Join {Pool} completed. Synced with {Count} initial agents")]
    private static partial void LogJoined(ILogger logger, string pool, int count);

    [LoggerMessage(LogLevel.Warning, "Join {Pool} failed, will retry: error={Errors} retry_interval={Pause}")]
    private static partial void LogNotJoined(ILogger logger, string pool, string errors, GoDuration pause);
}

/// <summary>The addresses to join, and how often to retry.</summary>
/// <param name="Addresses">
/// As configured: names or IP addresses, with or without port, and entries that name a provider.
/// </param>
/// <param name="Pause">The time between attempts.</param>
/// <param name="AttemptsMax">The number of attempts; 0 for no limit.</param>
public sealed record JoinSettings(IReadOnlyList<string> Addresses, GoDuration Pause, int AttemptsMax);
