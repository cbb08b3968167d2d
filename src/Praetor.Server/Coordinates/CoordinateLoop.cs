using Microsoft.Extensions.Logging;
using Praetor.Model.Coordinates;
using Praetor.Model.Rpc;

namespace Praetor.Server.Coordinates;

/// <summary>
/// Writes coordinates to the Raft log in batches. Nodes send updates every few seconds, so one entry per update would
/// flood the log. A period begins when the first coordinate arrives, so an idle server does no work.
/// </summary>
/// <param name="pending">The coordinates that wait to be written.</param>
/// <param name="write">Proposes a batch; returns the error if it was not written.</param>
/// <param name="settings">The length of a period and the size of a batch.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">Receives failures.</param>
internal sealed partial class CoordinateLoop(
    PendingCoordinates pending,
    Func<IReadOnlyList<Coordinate>, CancellationToken, ValueTask<RpcError?>> write,
    ServerSettings settings,
    TimeProvider time,
    ILogger<CoordinateLoop> logger
)
{
    public async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            await pending.WaitAsync(stopping);
            await Task.Delay(settings.CoordinatePeriod, time, stopping);
            await WriteAsync(stopping);
        }
    }

    private async ValueTask WriteAsync(CancellationToken stopping)
    {
        var (places, discarded) = pending.Take();
        if (discarded > 0)
        {
            LogDiscarded(logger, discarded);
        }

        foreach (var batch in places.Chunk(settings.CoordinateBatchSize))
        {
            if (await write(batch, stopping) is { } error)
            {
                // Do not retry. Coordinates are outdated within seconds, and the nodes send newer ones to the next
                // leader.
                LogNotWritten(logger, error.Text);
                return;
            }
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "Discarded coordinate updates, because more arrived than the server writes in one update period: number_discarded={Count}"
    )]
    private static partial void LogDiscarded(ILogger logger, int count);

    [LoggerMessage(LogLevel.Warning, "Batch update failed: error={Fault}")]
    private static partial void LogNotWritten(ILogger logger, string fault);
}
