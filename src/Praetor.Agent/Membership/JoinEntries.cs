using Microsoft.Extensions.Logging;

namespace Praetor.Agent.Membership;

/// <summary>The entries of <c>retry_join</c> and its like: addresses, and providers that find addresses.</summary>
internal static partial class JoinEntries
{
    /// <summary>What stands in entries that name a provider and no address.</summary>
    private const string Discovery = "provider=";

    /// <summary>
    /// All addresses to try now: machines come and go, so providers are asked before each attempt. One that fails is
    /// logged.
    /// </summary>
    public static async Task<string[]> ResolveAsync(
        IReadOnlyList<string> entries,
        string label,
        Func<string, CancellationToken, Task<IReadOnlyList<string>>> discover,
        ILogger logger,
        CancellationToken stopping
    )
    {
        var addresses = new List<string>();
        foreach (var entry in entries)
        {
            if (!entry.Contains(Discovery, StringComparison.Ordinal))
            {
                addresses.Add(entry);
                continue;
            }

            try
            {
                var found = await discover(entry, stopping);
                LogDiscovered(logger, label, string.Join(", ", found));
                addresses.AddRange(found);
            }
            catch (IOException failure)
            {
                LogNotDiscovered(logger, label, failure.Message);
            }
        }

        return [.. addresses];
    }

    [LoggerMessage(
        EventId = 11604,
        Level = LogLevel.Error,
        Message = "Cannot discover addresses: cluster={Pool} error={Fault}"
    )]
    private static partial void LogNotDiscovered(ILogger logger, string pool, string fault);

    [LoggerMessage(
        EventId = 11605,
        Level = LogLevel.Information,
        Message = "Discovered servers: cluster={Pool} servers={Addresses}"
    )]
    private static partial void LogDiscovered(ILogger logger, string pool, string addresses);
}
