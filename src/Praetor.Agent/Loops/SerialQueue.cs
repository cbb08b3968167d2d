using System.Threading.Channels;

namespace Praetor.Agent.Loops;

/// <summary>
/// Runs jobs one at a time in the order of arrival, so state that only the jobs change needs no lock. Each caller waits
/// for its job to finish.
/// </summary>
internal sealed class SerialQueue
{
    // A registration with its disk writes takes a few milliseconds. With a longer queue, clients would time out anyway.
    // Further callers wait for space in the queue.
    private const int WaitingMax = 4096;

    // Matches the concurrency of anti-entropy. The first caller waits for the whole batch. Further items go into the
    // next batch.
    private const int BatchMax = 64;

    private readonly Channel<Job> _jobs = Channel.CreateBounded<Job>(
        new BoundedChannelOptions(WaitingMax) { SingleReader = true }
    );

    /// <summary>
    /// Runs a job and returns its result, or throws its exception. Thread-safe, but a job must not call it.
    /// </summary>
    /// <param name="job">What to run.</param>
    /// <param name="cancellationToken">Ends the wait for room in the queue. A job in the queue is always run.</param>
    /// <exception cref="OperationCanceledException">
    /// The caller cancelled, or the queue has stopped; the job was not run.
    /// </exception>
    public ValueTask<T> EnqueueAsync<T>(Func<ValueTask<T>> job, CancellationToken cancellationToken) =>
        EnqueueAsync<Func<ValueTask<T>>, T>(job, async _ => [await job()], cancellationToken);

    /// <summary>Queues an item. Consecutive items with an equal delegate are passed to it as one batch.</summary>
    /// <param name="item">What the caller contributes to the batch.</param>
    /// <param name="run">
    /// Returns the results for one or more leading items, and is called again with the remaining items. If it throws,
    /// it is called for each item separately, so that one item does not fail the others.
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
    /// Runs jobs until the agent stops. It then drains the queue, because the agent waits for the loops that have
    /// queued those jobs.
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
