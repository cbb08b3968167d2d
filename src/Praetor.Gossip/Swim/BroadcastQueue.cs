namespace Praetor.Gossip.Swim;

/// <summary>
/// Queues the broadcasts that are piggybacked on other packets. Each message is sent a number of times that grows with
/// the size of the pool. The messages that were sent least often come first. Ties go to the largest message, and then
/// to the newest.
/// </summary>
/// <param name="retransmitLimit">Returns how often a message is sent. It is called whenever messages are taken.</param>
/// <param name="depthMax">
/// Returns how many messages may wait. It is called whenever a message is added. Above this limit, the queue drops the
/// messages that were sent most often, beginning with the smallest.
/// </param>
internal sealed class BroadcastQueue(Func<int> retransmitLimit, Func<int> depthMax)
{
    private readonly SortedSet<Broadcast> _queue = new(Broadcast.Order);
    private readonly Dictionary<string, Broadcast> _named = new(StringComparer.Ordinal);
    private readonly List<Broadcast> _taken = [];
    private long _lastNumber;

    public int Count => _queue.Count;

    /// <summary>The number of messages that were dropped because the queue was full.</summary>
    public long Dropped { get; private set; }

    /// <summary>Queues a message to be sent with the next packets.</summary>
    /// <param name="name">
    /// The node that the message is about. The message replaces an older message about the same node. If the name is
    /// null, the message replaces nothing.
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
            // The new message is itself dropped only if no message has been sent yet and it is the smallest.
            Finish(_queue.Max!);
            Dropped++;
        }

        return broadcast;
    }

    /// <summary>Takes the messages that fit into a packet, and counts one more transmission for each.</summary>
    /// <param name="bytesEach">The overhead of each message, in bytes.</param>
    /// <param name="bytesMax">The space for all messages, including their overhead.</param>
    /// <param name="countMax">The maximum number of messages to take.</param>
    /// <param name="into">The list to which the messages are added.</param>
    /// <returns>The number of bytes that the messages use, including their overhead.</returns>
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
    /// Returns the first message that fits, or null. One step skips all messages that are too large and were sent
    /// equally often, so that filling a packet does not visit each of thousands of waiting messages.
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

    /// <summary>The order in which messages are sent, as <see cref="BroadcastQueue"/> describes it.</summary>
    public static IComparer<Broadcast> Order { get; } =
        Comparer<Broadcast>.Create(
            static (a, b) =>
                a.Transmits != b.Transmits ? a.Transmits.CompareTo(b.Transmits)
                : a.Length != b.Length ? b.Length.CompareTo(a.Length)
                : b._number.CompareTo(a._number)
        );

    /// <summary>An upper bound for searches, which sorts after every real broadcast.</summary>
    public static Broadcast Last { get; } = new(int.MaxValue, 0);

    public string? Name { get; }

    public ReadOnlyMemory<byte> Message { get; }

    public int Length { get; }

    /// <summary>
    /// How often the message was sent. The queue is sorted by this value, so change it only while the message is not in
    /// the queue.
    /// </summary>
    public int Transmits { get; set; }

    /// <summary>Whether the message was sent often enough, was dropped, or was replaced by a newer message.</summary>
    public bool IsFinished { get; set; }

    /// <summary>
    /// Returns a lower bound for searches. It sorts before all messages that have this number of transmissions and at
    /// most this length.
    /// </summary>
    public static Broadcast Bound(int transmits, int length) => new(transmits, length);
}
