namespace Praetor.Client;

/// <summary>
/// Lets one contender of a client at a time compete for each key. Without this queue, every release would make all
/// contenders write to the Raft log, although only one of them can win.
/// </summary>
internal sealed class ContenderQueues
{
    // It is also the lock for Contest.Contenders. It has an entry only while a key has contenders.
    private readonly Dictionary<string, Contest> _queues = [];

    /// <summary>Waits until the earlier contenders have disposed of their results.</summary>
    public async Task<IDisposable> EnterAsync(string key, CancellationToken cancellationToken)
    {
        Contest queue;
        lock (_queues)
        {
            _queues[key] = queue = _queues.GetValueOrDefault(key) ?? new(this, key);
            queue.Contenders++;
        }

        try
        {
            await queue.Head.WaitAsync(cancellationToken).ConfigureAwait(false);
            return queue;
        }
        catch (OperationCanceledException)
        {
            Leave(key, queue);
            throw;
        }
    }

    private void Leave(string key, Contest queue)
    {
        lock (_queues)
        {
            if (--queue.Contenders == 0)
            {
                _queues.Remove(key);
            }
        }
    }

    private sealed class Contest(ContenderQueues owner, string key) : IDisposable
    {
        public SemaphoreSlim Head { get; } = new(1);

        public int Contenders { get; set; }

        public void Dispose()
        {
            Head.Release();
            owner.Leave(key, this);
        }
    }
}
