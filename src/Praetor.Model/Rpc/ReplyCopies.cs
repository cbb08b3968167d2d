using System.Runtime.CompilerServices;

namespace Praetor.Model.Rpc;

/// <summary>
/// The memory of the large replies that an agent has received from a server. Unlike local replies they share nothing
/// with the state, so code that keeps one counts it for a budget. From any thread.
/// </summary>
public static class ReplyCopies
{
    private static readonly ConditionalWeakTable<object, Copy> Bytes = [];

    public static void Add(object reply, long bytes) => Bytes.TryAdd(reply, new(bytes));

    /// <summary>Zero for any other reply.</summary>
    public static long BytesOf(object? reply) =>
        reply is not null && Bytes.TryGetValue(reply, out var bytes) ? bytes.Length : 0;

    /// <summary>The same for the first caller, and zero for later ones. Equal requests can share one reply.</summary>
    public static long ClaimOnce(object reply) =>
        Bytes.TryGetValue(reply, out var copy) && copy.TryClaim() ? copy.Length : 0;

    private sealed class Copy(long length)
    {
        private bool _isClaimed;

        public long Length => length;

        public bool TryClaim() => !Interlocked.Exchange(ref _isClaimed, true);
    }
}
