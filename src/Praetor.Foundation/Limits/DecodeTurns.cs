using System.Net;
using Praetor.Foundation.Loops;

namespace Praetor.Foundation.Limits;

/// <summary>
/// Keeps the decoding of large requests to half of the processors. It comes before their rights are known, and a client that holds back the last
/// byte of many requests could otherwise fill the thread pool at a moment of its choice. From any thread of the pool.
/// A request claims its memory first, so the budgets also bound the work that can wait here.
/// </summary>
public static class DecodeTurns
{
    // The costliest request of this size takes less than a millisecond.
    private const int FreeBytes = 32 * 1024;

    // Static, because the processors belong to the process. After each turn the thread goes back to the pool.
    private static readonly TaskScheduler Turns = new ConcurrentExclusiveSchedulerPair(
        TaskScheduler.Default,
        maxConcurrencyLevel: Math.Max(1, Environment.ProcessorCount / 2),
        maxItemsPerTask: 1
    ).ConcurrentScheduler;

    // One request of an address waits for a turn at a time. Addresses share these by their hash.
    private static readonly AsyncSlots[] OfAddresses =
    [
        .. Enumerable.Range(0, 64).Select(static _ => new AsyncSlots(1)),
    ];

    /// <summary>Completes in a turn, which lasts until the caller next waits: continuations run on the thread that completes a task.</summary>
    /// <remarks>If no other request waits, the turn may be over before the caller awaits it. The caller then goes on beside the turns.</remarks>
    /// <param name="bytes">About the <see cref="DecodedSize"/> of the request. A small one needs no turn.</param>
    /// <param name="client">The client's address; null on a unix socket.</param>
    /// <exception cref="OperationCanceledException">The client has disconnected.</exception>
    public static ValueTask WaitAsync(long bytes, IPAddress? client, CancellationToken cancellationToken) =>
        bytes > FreeBytes ? QueueAsync(client, cancellationToken) : ValueTask.CompletedTask;

    private static async ValueTask QueueAsync(IPAddress? client, CancellationToken cancellationToken)
    {
        var queue = OfAddresses[(uint)(client?.GetHashCode() ?? 0) % OfAddresses.Length];
        await queue.AcquireAsync(cancellationToken);
        await Task.Factory.StartNew(queue.Release, CancellationToken.None, TaskCreationOptions.HideScheduler, Turns);
    }
}
