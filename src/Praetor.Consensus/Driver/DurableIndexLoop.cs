using Microsoft.Extensions.Logging;
using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Driver;

/// <summary>Keeps the durable index file at most a second behind the log. It is idle without writes.</summary>
internal sealed partial class DurableIndexLoop(DurableIndexFile mark, TimeProvider time, ILogger logger)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    public async Task RunAsync(CancellationToken stopping)
    {
        try
        {
            while (true)
            {
                await mark.WaitAsync(stopping);
                await SaveAsync();
                await Task.Delay(Pause, time, stopping);
            }
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            await SaveAsync();
            throw;
        }
    }

    private async ValueTask SaveAsync()
    {
        try
        {
            await mark.SaveAsync();
        }
        catch (StorageException failure)
        {
            // The old durable index stays in the file. It is lower than the real one, which is safe. If the disk has
            // failed, the log's next write ends the process.
            LogMarkFailed(logger, failure.Message);
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The durable index could not be saved; a loss of the newest log entries would not be detected: {Reason}"
    )]
    private static partial void LogMarkFailed(ILogger logger, string reason);
}
