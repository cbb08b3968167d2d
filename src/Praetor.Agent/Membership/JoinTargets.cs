using System.Net;
using Microsoft.Extensions.Logging;

namespace Praetor.Agent.Membership;

/// <summary>Finds the hosts that the operator has told this agent to join in the LAN pool. Thread-safe.</summary>
/// <param name="entries">The entries of <c>retry_join</c>.</param>
/// <param name="discover">Finds the addresses for an entry that names a provider, as for the <see cref="JoinLoop"/>.</param>
public sealed class JoinTargets(
    AgentPools pools,
    IReadOnlyList<string> entries,
    Func<string, CancellationToken, Task<IReadOnlyList<string>>> discover,
    ILogger<JoinTargets> logger
)
{
    /// <summary>Resolves the names again in each call, because a name may list only the hosts that are running.</summary>
    public async Task<IReadOnlyList<IPAddress>> ResolveAsync(CancellationToken cancellationToken)
    {
        var configured = await JoinEntries.ResolveAsync(entries, "LAN", discover, logger, cancellationToken);
        var addresses = new List<IPAddress>();
        foreach (var text in pools.LastJoinAddress is { } last ? [.. configured, last] : configured)
        {
            addresses.AddRange(await pools.Lan.ResolveOthersAsync(text, cancellationToken));
        }

        return addresses;
    }
}
