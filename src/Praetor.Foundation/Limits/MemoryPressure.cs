namespace Praetor.Foundation.Limits;

/// <summary>
/// The actions that an agent takes as its heap fills. Each level includes the actions of the lower levels.
/// </summary>
public enum PressureLevel
{
    None,
    DropCaches,
    RejectRequests,
    CloseRequests,
}

/// <summary>
/// Decides which requests an agent sheds when its heap is nearly full, in the manner of Envoy's overload manager. This
/// is the last resort, for memory that the <see cref="MemoryAccount"/> has underestimated or does not count. One loop
/// calls <see cref="Update"/>, and any thread may read.
/// </summary>
public sealed class MemoryPressure
{
    /// <summary>The share of the heap limit at which the first action begins.</summary>
    public const double DropCachesAt = 0.75;

    private const double RejectRequestsAt = 0.82;

    // Allocations have failed from 90%, because the garbage collector needs room too.
    private const double CloseRequestsAt = 0.86;

    // Requests differ in size, so at most this part of them is closed before the result is looked at.
    private const int ClosedDivisor = 8;

    // Closing a request needs memory before it frees any, so only so many are closed at a time.
    private const int ClosedMax = 512;

    /// <summary>
    /// The live heap as a share of the heap limit. Below <see cref="DropCachesAt"/> it may include garbage.
    /// </summary>
    public double Share { get; private set; }

    public PressureLevel Level =>
        Share switch
        {
            >= CloseRequestsAt => PressureLevel.CloseRequests,
            >= RejectRequestsAt => PressureLevel.RejectRequests,
            >= DropCachesAt => PressureLevel.DropCaches,
            _ => PressureLevel.None,
        };

    /// <summary>Takes a new measurement, and closes requests if the level demands it.</summary>
    public void Update(double share, IEnumerable<QueueClient> clients)
    {
        Share = share;
        if (Level == PressureLevel.CloseRequests)
        {
            Close([.. clients], long.MaxValue);
        }
    }

    /// <summary>
    /// Closes the requests of anonymous clients first, and then the newest requests of the clients that have the most.
    /// </summary>
    internal static void Close(List<QueueClient> clients, long countMax)
    {
        var count = Math.Min(countMax, 1 + (clients.Sum(static it => it.OpenCount) / ClosedDivisor));
        var largest = new PriorityQueue<QueueClient, (bool, int)>(clients.Select(static it => (it, GetRank(it))));
        for (var left = Math.Min(count, ClosedMax); left > 0 && largest.TryDequeue(out var client, out _); )
        {
            if (client.TryCloseNewest())
            {
                largest.Enqueue(client, GetRank(client));
                left--;
            }
        }

        static (bool, int) GetRank(QueueClient client) => (!client.IsAnonymous, -client.OpenCount);
    }

    /// <summary>Closes a request to free its memory, and counts it as rejected.</summary>
    internal static void CloseOne(Action close, RejectionReason reason)
    {
        try
        {
            close();
            Rejections.Count(reason);
        }
        catch (ObjectDisposedException)
        {
            // The request has just ended by itself.
        }
    }

    /// <summary>Whether a new request must be rejected.</summary>
    internal bool Sheds(QueueClient client, RequestKind kind) =>
        Share >= RejectRequestsAt
        && kind switch
        {
            RequestKind.Exempt => false,
            RequestKind.Stream or RequestKind.LocalRegistration => true,
            RequestKind.BlockingQuery when Share >= CloseRequestsAt => true,
            _ => client.IsAnonymous || (kind.IsOrdinaryRead && client.IsBusy),
        };
}
