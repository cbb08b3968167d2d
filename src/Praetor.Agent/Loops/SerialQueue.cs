using System.Threading.Channels;

namespace Praetor.Agent.Loops;

/// <summary>
/// Runs jobs one after another, in the order in which they were added, so that they need no locks for what only they
/// change. The caller waits for the end of its job.
/// </summary>
internal sealed class SerialQueue
{
    // A job is a registration with its writes to the disk, some milliseconds. With more than this waiting, clients time
    // out anyway; further callers wait until there is room.
    private const int WaitingMax = 4096;

    private readonly Channel<Func<ValueTask>> _jobs = Channel.CreateBounded<Func<ValueTask>>(
        new BoundedChannelOptions(WaitingMax) { SingleReader = true }
    );

    /// <summary>
    /// Runs a job and returns its result, or throws its exception. From any thread, but not from within a job.
    /// </summary>
    /// <param name="job">What to run.</param>
    /// <param name="cancellationToken">Ends the wait for room in the queue. A job in the queue is always run.</param>
    /// <exception cref="OperationCanceledException">The caller cancelled, or the queue has stopped; the job was not run.</exception>
    public async ValueTask<T> EnqueueAsync<T>(Func<ValueTask<T>> job, CancellationToken cancellationToken)
    {
        var done = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            await _jobs.Writer.WriteAsync(() => RunAsync(job, done), cancellationToken);
        }
        catch (ChannelClosedException closed)
        {
            throw new OperationCanceledException("The agent is stopping.", closed);
        }

        return await done.Task;
    }

    /// <summary>Runs the jobs until stopping, and then those that still wait: their callers are loops that the agent waits for.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        try
        {
            while (await _jobs.Reader.WaitToReadAsync(stopping))
            {
                await RunWaitingAsync();
            }
        }
        finally
        {
            _jobs.Writer.Complete();
            await RunWaitingAsync();
        }
    }

    private async ValueTask RunWaitingAsync()
    {
        while (_jobs.Reader.TryRead(out var job))
        {
            await job();
        }
    }

    private static async ValueTask RunAsync<T>(Func<ValueTask<T>> job, TaskCompletionSource<T> done)
    {
        try
        {
            done.SetResult(await job());
        }
        catch (Exception failure)
        {
            // The caller awaits this task and gets the exception; the other jobs continue.
            done.SetException(failure);
        }
    }
}
