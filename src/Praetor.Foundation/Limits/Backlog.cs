namespace Praetor.Foundation.Limits;

/// <summary>
/// Work that waits for <see cref="ExecutionSlots"/>. Each client has a queue, and the client that has used the least processor
/// time lately is served first. Not thread-safe.
/// </summary>
internal sealed class Backlog<TWork>
{
    private readonly Dictionary<QueueClient, Queue<TWork>> _queues = [];

    // The keys of _queues, by the processor time that each client had used when it was last looked at.
    private readonly PriorityQueue<QueueClient, TimeSpan> _order = new();

    /// <summary>Returns the client's queue, which may be empty, or null.</summary>
    public Queue<TWork>? Find(QueueClient client) => _queues.GetValueOrDefault(client);

    public void Add(QueueClient client, TWork work)
    {
        if (!_queues.TryGetValue(client, out var queue))
        {
            _queues[client] = queue = new();
            _order.Enqueue(client, client.ProcessorTime);
        }

        queue.Enqueue(work);
    }

    /// <summary>Returns the queue whose first item is next, or null if no work waits.</summary>
    public Queue<TWork>? FindNext()
    {
        while (_order.TryPeek(out var client, out var used))
        {
            var queue = _queues[client];
            if (queue.Count == 0)
            {
                _queues.Remove(_order.Dequeue());
            }
            else if (_order.Count > 1 && client.ProcessorTime > used)
            {
                _order.DequeueEnqueue(client, client.ProcessorTime);
            }
            else
            {
                return queue;
            }
        }

        return null;
    }

    /// <summary>Call it after the clients' processor times have decayed.</summary>
    public void Reorder()
    {
        _order.Clear();
        _order.EnqueueRange(_queues.Keys.Select(static it => (it, it.ProcessorTime)));
    }
}
