using Microsoft.Extensions.Logging;

namespace Praetor.Agent.Membership;

/// <summary>
/// Resolves the entries of <c>retry_join</c> and similar settings, which are addresses or discovery providers.
/// </summary>
internal static partial class JoinEntries
{
    /// <summary>Marks an entry that names a provider instead of an address.</summary>
    private const string Discovery = "provider=";

    /// <summary>
    /// Returns the addresses to try, and logs the providers that fail. Call it before each attempt, because the set of
    /// hosts changes.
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

    [LoggerMessage(LogLevel.Error, "Cannot discover addresses: cluster={Pool} error={Fault}")]
    private static partial void LogNotDiscovered(ILogger logger, string pool, string fault);

    [LoggerMessage(LogLevel.Information, "Discovered servers: cluster={Pool} servers={Addresses}")]
    private static partial void LogDiscovered(ILogger logger, string pool, string addresses);
}
