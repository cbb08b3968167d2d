using Microsoft.Extensions.Logging;
using Praetor.Agent.Loops;
using Praetor.Agent.Persistence;
using Praetor.Foundation.Storage;

namespace Praetor.Agent.Registration;

/// <summary>Runs the registrar's jobs one after another, and has those that arrive together share a sync of the disk. From any thread.</summary>
/// <param name="files">Null if nothing is persisted.</param>
/// <param name="time">For the end of a burst.</param>
/// <param name="logger">Receives a line when files cannot be written.</param>
internal sealed partial class RegistrationQueue(LoggedFiles? files, TimeProvider time, ILogger logger)
{
    // With fewer requests at once, creating and deleting the log costs more syncs than it saves.
    private const int BurstMin = 4;

    // A burst is over when no change has arrived for this time.
    private static readonly TimeSpan Quiet = TimeSpan.FromMilliseconds(100);

    private readonly SerialQueue _queue = new();
    private readonly WakeSignal _logged = new(time);
    private int _underWay;
    private long _changedAt;

    /// <summary>Runs a job that changes definitions; they are durable when this completes without a fault.</summary>
    public async ValueTask<RegistrationFault?> ChangeAsync(
        Func<ValueTask<RegistrationFault?>> job,
        CancellationToken cancellationToken
    )
    {
        if (files is null)
        {
            return await DoAsync(job, cancellationToken);
        }

        Interlocked.Increment(ref _underWay);
        try
        {
            var isLogged = false;
            var fault = await DoAsync(
                async () =>
                {
                    await files.BeginAsync(isBurst: Volatile.Read(ref _underWay) >= BurstMin);
                    isLogged = files.HasLog;
                    return await job();
                },
                cancellationToken
            );
            // The commit waits behind the jobs that have arrived meanwhile, and so covers them too.
            return (isLogged ? await CommitAsync(files) : null) ?? fault;
        }
        finally
        {
            Interlocked.Decrement(ref _underWay);
        }
    }

    /// <summary>Runs a job that changes no definition.</summary>
    public ValueTask<RegistrationFault?> DoAsync(
        Func<ValueTask<RegistrationFault?>> job,
        CancellationToken cancellationToken
    ) => _queue.EnqueueAsync(() => CatchAsync(job), cancellationToken);

    /// <summary>Runs the jobs until stopping. Then it writes all files, because Consul does not read the log.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        try
        {
            await Task.WhenAll(_queue.RunAsync(stopping), WriteAfterBurstsAsync(stopping));
        }
        finally
        {
            await WriteFilesAsync(int.MaxValue);
        }
    }

    private ValueTask<RegistrationFault?> CommitAsync(LoggedFiles logged)
    {
        Volatile.Write(ref _changedAt, time.GetTimestamp());
        _logged.Raise();
        return DoAsync(
            async () =>
            {
                await logged.CommitAsync();
                return null;
            },
            CancellationToken.None
        );
    }

    /// <summary>One file for each job, so that no report of a TTL check waits for more.</summary>
    private async Task WriteAfterBurstsAsync(CancellationToken stopping)
    {
        while (true)
        {
            await _logged.WaitAsync(TimeSpan.MaxValue, stopping);
            do
            {
                while (time.GetElapsedTime(Volatile.Read(ref _changedAt)) < Quiet)
                {
                    await Task.Delay(Quiet, time, stopping);
                }
            } while (await _queue.EnqueueAsync(() => WriteFilesAsync(1), stopping));
        }
    }

    /// <returns>Whether to continue with further files.</returns>
    private async ValueTask<bool> WriteFilesAsync(int count)
    {
        try
        {
            await (files?.WriteFilesAsync(count) ?? ValueTask.CompletedTask);
            return files is { HasLog: true };
        }
        catch (StorageException broken)
        {
            LogNotWritten(logger, broken.Message);
            return false;
        }
    }

    private static async ValueTask<RegistrationFault?> CatchAsync(Func<ValueTask<RegistrationFault?>> job)
    {
        try
        {
            return await job();
        }
        catch (StorageException broken)
        {
            // The client gets the error. The agent continues: a full disk must not stop health checks.
            return RegistrationFault.Refused(broken.Message);
        }
    }

    [LoggerMessage(
        EventId = 11409,
        Level = LogLevel.Warning,
        Message = "Failed to write definitions to their files; they stay in registrations.log until the next registration or start: error={Fault}"
    )]
    private static partial void LogNotWritten(ILogger logger, string fault);
}
