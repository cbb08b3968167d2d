using System.Runtime.CompilerServices;

namespace Praetor.Model.Rpc;

/// <summary>
/// The memory of the large replies that a server has received from another. Unlike its own replies they share nothing with the state, so
/// code that keeps one counts it for a budget. From any thread.
/// </summary>
public static class ReplyCopies
{
    private static readonly ConditionalWeakTable<object, StrongBox<long>> Bytes = [];

    public static void Add(object reply, long bytes) => Bytes.TryAdd(reply, new(bytes));

    /// <summary>Zero for any other reply.</summary>
    public static long BytesOf(object? reply) =>
        reply is not null && Bytes.TryGetValue(reply, out var bytes) ? bytes.Value : 0;
}
