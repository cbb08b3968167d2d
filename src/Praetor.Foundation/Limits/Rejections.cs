namespace Praetor.Foundation.Limits;

/// <summary>Which limit has rejected a request. docs/concepts/limits-and-overload.md explains each limit.</summary>
public enum RejectionReason
{
    /// <summary>An object or a request exceeds one of the fixed size limits.</summary>
    SizeLimit,

    /// <summary>
    /// The configuration of a proxy, or a part of it, exceeds its fixed size limit. No client receives this error.
    /// </summary>
    ProxySize,

    /// <summary>The replicated state has reached its quota.</summary>
    StateQuota,

    /// <summary>The request has waited too long for a processor.</summary>
    QueueTimeout,

    /// <summary>The <see cref="MemoryAccount"/> has no room for a connection, a request or a response.</summary>
    RequestMemory,

    /// <summary>The heap is nearly full.</summary>
    MemoryPressure,
}

/// <summary>
/// Counts the requests that limits have rejected, for the metrics, the log and the status. Thread-safe.
/// </summary>
/// <remarks>The counts belong to the process, like its memory. No decision depends on them.</remarks>
public static class Rejections
{
    private static readonly long[] Totals = new long[Enum.GetValues<RejectionReason>().Length];

    public static void Count(RejectionReason reason) => Interlocked.Increment(ref Totals[(int)reason]);

    /// <summary>The number of rejections since the process started.</summary>
    public static long GetTotal(RejectionReason reason) => Volatile.Read(ref Totals[(int)reason]);
}
