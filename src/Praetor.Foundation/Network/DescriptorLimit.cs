using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;

namespace Praetor.Foundation.Network;

/// <summary>
/// Refuses connections before the process runs out of file descriptors, which the Raft log, snapshots and checks need
/// too. Thread-safe.
/// </summary>
/// <remarks>
/// The operating system gives each new connection the lowest free descriptor, so a high number means that all lower
/// ones are in use. Closing the connections above a threshold keeps the remaining descriptors free for files.
/// </remarks>
/// <param name="openFilesMax">
/// How many descriptors the process may have; null where the system has no such limit.
/// </param>
/// <param name="time">For the rate of the log line.</param>
/// <param name="logger">Receives a line when connections are refused.</param>
public sealed partial class DescriptorLimit(int? openFilesMax, TimeProvider time, ILogger<DescriptorLimit> logger)
{
    // A quarter of the descriptors is reserved, up to this number. It is enough for files and check processes.
    private const int ReservedMax = 512;
    private static readonly TimeSpan LogEvery = TimeSpan.FromSeconds(10);

    private readonly RateLimitedLog _rejected = new(time, LogEvery);

    private readonly int? _connectionsBelow = openFilesMax - Math.Min(openFilesMax / 4 ?? 0, ReservedMax);

    /// <summary>Whether a connection that was just accepted may stay. If not, the caller closes it at once.</summary>
    public bool Allows(nint descriptor)
    {
        if (_connectionsBelow is not { } below || descriptor < below)
        {
            return true;
        }

        if (_rejected.IsDue(out var suppressed))
        {
            LogRejected(logger, openFilesMax ?? 0, suppressed + 1);
        }

        return false;
    }

    [LoggerMessage(
        LogLevel.Warning,
        "Refused {Count} connections: nearly all of the {Max} file descriptors that this process may open are in use. "
            + "Raise the limit (ulimit -n, or LimitNOFILE= of systemd)"
    )]
    private static partial void LogRejected(ILogger logger, int max, long count);
}
