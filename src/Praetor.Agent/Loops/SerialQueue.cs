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

    // As many as anti-entropy sends at once. The first caller waits for the whole batch; further items are for the next
    // one.
    private const int BatchMax = 64;

    private readonly Channel<Job> _jobs = Channel.CreateBounded<Job>(
        new BoundedChannelOptions(WaitingMax) { SingleReader = true }
    );

    /// <summary>
    /// Runs a job and returns its result, or throws its exception. From any thread, but not from within a job.
    /// </summary>
    /// <param name="job">What to run.</param>
    /// <param name="cancellationToken">Ends the wait for room in the queue. A job in the queue is always run.</param>
    /// <exception cref="OperationCanceledException">
    /// The caller cancelled, or the queue has stopped; the job was not run.
    /// </exception>
    public ValueTask<T> EnqueueAsync<T>(Func<ValueTask<T>> job, CancellationToken cancellationToken) =>
        EnqueueAsync<Func<ValueTask<T>>, T>(job, async _ => [await job()], cancellationToken);

    /// <summary>
    /// Likewise, but items that wait directly behind each other with an equal delegate are given to it together.
    /// </summary>
    /// <param name="item">What the caller contributes to the batch.</param>
    /// <param name="run">
    /// Returns the results of the first items, of at least one, and is called again with the others. If it throws, it
    /// is called for each item alone, so that one item does not fail the others.
    /// </param>
    /// <param name="cancellationToken">Ends the wait for room in the queue.</param>
    public async ValueTask<T> EnqueueAsync<TItem, T>(
        TItem item,
        Func<IReadOnlyList<TItem>, ValueTask<IReadOnlyList<T>>> run,
        CancellationToken cancellationToken
    )
    {
        var done = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            await _jobs.Writer.WriteAsync(new Job<TItem, T>(item, run, done), cancellationToken);
        }
        catch (ChannelClosedException closed)
        {
            throw new OperationCanceledException("The agent is stopping.", closed);
        }

        return await done.Task;
    }

    /// <summary>
    /// Runs the jobs until stopping, and then those that still wait: their callers are loops that the agent waits for.
    /// </summary>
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
            await job.RunAsync(_jobs.Reader);
        }
    }

    private abstract record Job
    {
        public abstract ValueTask RunAsync(ChannelReader<Job> waiting);
    }

    private sealed record Job<TItem, T>(
        TItem Item,
        Func<IReadOnlyList<TItem>, ValueTask<IReadOnlyList<T>>> Run,
        TaskCompletionSource<T> Done
    ) : Job
    {
        public override async ValueTask RunAsync(ChannelReader<Job> waiting)
        {
            List<Job<TItem, T>> batch = [this];
            while (
                batch.Count < BatchMax && waiting.TryPeek(out var next) && next is Job<TItem, T> job && job.Run == Run
            )
            {
                waiting.TryRead(out _);
                batch.Add(job);
            }

            await CompleteAsync(batch);
        }

        private async ValueTask CompleteAsync(List<Job<TItem, T>> batch)
        {
            try
            {
                while (batch.Count > 0)
                {
                    foreach (var result in await Run(batch.ConvertAll(static it => it.Item)))
                    {
                        batch[0].Done.SetResult(result);
                        batch.RemoveAt(0);
                    }
                }
            }
            catch (Exception failure) when (batch is [var only])
            {
                // The caller awaits this task and gets the exception; the other jobs continue.
                only.Done.SetException(failure);
            }
            catch (Exception)
            {
                // The item that caused the exception gets it when it runs alone.
                foreach (var job in batch)
                {
                    await CompleteAsync([job]);
                }
            }
        }
    }
}
