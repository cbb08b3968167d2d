using System.Runtime.CompilerServices;

namespace Praetor.Model.Rpc;

/// <summary>
/// Tracks the memory of large replies that an agent has received from a server. Unlike local replies, they share
/// nothing with the state store, so code that keeps one must charge it to a budget. Thread-safe.
/// </summary>
public static class ReplyCopies
{
    private static readonly ConditionalWeakTable<object, Copy> Bytes = [];

    public static void Add(object reply, long bytes) => Bytes.TryAdd(reply, new(bytes));

    /// <summary>Returns the size of a tracked reply, and zero for any other reply.</summary>
    public static long GetBytes(object? reply) =>
        reply is not null && Bytes.TryGetValue(reply, out var bytes) ? bytes.Length : 0;

    /// <summary>
    /// Returns the size to the first caller and zero to later callers, because equal requests can share one reply.
    /// </summary>
    public static long ClaimOnce(object reply) =>
        Bytes.TryGetValue(reply, out var copy) && copy.TryClaim() ? copy.Length : 0;

    private sealed class Copy(long length)
    {
        private bool _isClaimed;

        public long Length => length;

        public bool TryClaim() => !Interlocked.Exchange(ref _isClaimed, true);
    }
}
