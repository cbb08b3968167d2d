namespace Praetor.Gossip.Swim;

/// <summary>
/// Broadcasts that are sent along with other packets. Each message is sent a number of times that grows with the pool.
/// First come those sent least often, of these the largest, of these the newest.
/// </summary>
/// <param name="retransmitLimit">How often a message is sent; called whenever messages are taken.</param>
/// <param name="depthMax">
/// How many may wait; called whenever one is added. Above it, those sent most often are dropped, the smallest of them
/// first.
/// </param>
internal sealed class BroadcastQueue(Func<int> retransmitLimit, Func<int> depthMax)
{
    private readonly SortedSet<Broadcast> _queue = new(Broadcast.Order);
    private readonly Dictionary<string, Broadcast> _named = new(StringComparer.Ordinal);
    private readonly List<Broadcast> _taken = [];
    private long _lastNumber;

    public int Count => _queue.Count;

    /// <summary>How many were dropped because too many waited.</summary>
    public long Dropped { get; private set; }

    /// <summary>Queues a message to be sent with the next packets.</summary>
    /// <param name="name">
    /// The node that it is about: it replaces an older message about the same node. Null: it replaces none.
    /// </param>
    /// <param name="message">The encoded message.</param>
    public Broadcast Add(string? name, ReadOnlyMemory<byte> message)
    {
        var broadcast = new Broadcast(name, message, ++_lastNumber);
        if (name is not null)
        {
            if (_named.Remove(name, out var replaced))
            {
                _queue.Remove(replaced);
                replaced.IsFinished = true;
            }

            _named.Add(name, broadcast);
        }

        _queue.Add(broadcast);
        while (_queue.Count > Math.Max(depthMax(), 1))
        {
            // The one just added is the last only if it is alone or smallest among the unsent.
            Finish(_queue.Max!);
            Dropped++;
        }

        return broadcast;
    }

    /// <summary>Takes messages that fit, and counts them as sent once more.</summary>
    /// <param name="bytesEach">What each takes beside its own bytes.</param>
    /// <param name="bytesMax">What all may take.</param>
    /// <param name="countMax">How many.</param>
    /// <param name="into">Where they are added.</param>
    /// <returns>The bytes they take.</returns>
    public int Take(int bytesEach, int bytesMax, int countMax, List<ReadOnlyMemory<byte>> into)
    {
        _taken.Clear();
        var left = bytesMax;
        while (_taken.Count < countMax && LargestUpTo(left - bytesEach) is { } broadcast)
        {
            left -= bytesEach + broadcast.Message.Length;
            into.Add(broadcast.Message);
            _taken.Add(broadcast);
            _queue.Remove(broadcast);
        }

        CountAsSent();
        return bytesMax - left;
    }

    /// <summary>
    /// The first that fits; null for none. All messages that were sent equally often and are too large are skipped in
    /// one step, so that filling a packet does not visit each of thousands of waiting messages.
    /// </summary>
    private Broadcast? LargestUpTo(int length)
    {
        var first = _queue.Min;
        while (length > 0 && first is not null && first.Length > length)
        {
            first = _queue.GetViewBetween(Broadcast.Bound(first.Transmits, length), Broadcast.Last).Min;
        }

        return length > 0 ? first : null;
    }

    private void CountAsSent()
    {
        if (_taken.Count == 0)
        {
            return;
        }

        var limit = retransmitLimit();
        foreach (var broadcast in _taken)
        {
            broadcast.Transmits++;
            if (broadcast.Transmits >= limit)
            {
                Finish(broadcast);
            }
            else
            {
                _queue.Add(broadcast);
            }
        }
    }

    private void Finish(Broadcast broadcast)
    {
        _queue.Remove(broadcast);
        broadcast.IsFinished = true;
        if (broadcast.Name is not null)
        {
            _named.Remove(broadcast.Name);
        }
    }
}

/// <summary>A message that is being broadcast.</summary>
internal sealed class Broadcast
{
    private readonly long _number;

    public Broadcast(string? name, ReadOnlyMemory<byte> message, long number) =>
        (Name, Message, Length, _number) = (name, message, message.Length, number);

    private Broadcast(int transmits, int length) => (Transmits, Length, _number) = (transmits, length, long.MaxValue);

    /// <summary>The order of sending, which <see cref="BroadcastQueue"/> describes.</summary>
    public static IComparer<Broadcast> Order { get; } =
        Comparer<Broadcast>.Create(
            static (a, b) =>
                a.Transmits != b.Transmits ? a.Transmits.CompareTo(b.Transmits)
                : a.Length != b.Length ? b.Length.CompareTo(a.Length)
                : b._number.CompareTo(a._number)
        );

    /// <summary>A bound for searches: it sorts after every real broadcast.</summary>
    public static Broadcast Last { get; } = new(int.MaxValue, 0);

    public string? Name { get; }

    public ReadOnlyMemory<byte> Message { get; }

    public int Length { get; }

    /// <summary>How often it was sent. Changes only while it is out of the queue, whose order depends on it.</summary>
    public int Transmits { get; set; }

    /// <summary>Whether it was sent often enough, or a newer message replaced it.</summary>
    public bool IsFinished { get; set; }

    /// <summary>Stands before all that were sent that often and are not longer.</summary>
    public static Broadcast Bound(int transmits, int length) => new(transmits, length);
}
