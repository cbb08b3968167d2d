namespace Praetor.Foundation.Limits;

/// <summary>
/// Limits the sum of several <see cref="ByteBudget"/>s, whose own limits add up to more than a small machine has. Each may hold half of what
/// the others leave, so that replies, for example, do not keep requests out. From any thread.
/// </summary>
/// <param name="bytesMax">For all together. Budgets that take bytes at the same moment do not count each other's.</param>
public sealed class BudgetPool(long bytesMax)
{
    private long _held;

    /// <summary>What the heap may take of the machine or container.</summary>
    public static long MemoryBytes { get; } = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>A third of the memory of the machine or container. The state, and the garbage that buffers leave, need the other two.</summary>
    public static BudgetPool OfProcess { get; } = new(MemoryBytes / 3);

    /// <summary>How much a budget may hold while the others are empty.</summary>
    internal long ShareMax => bytesMax / 2;

    /// <summary>How much a budget may hold in all, given what it holds now.</summary>
    internal long ShareOf(long held) => (bytesMax - (Volatile.Read(ref _held) - held)) / 2;

    internal void Add(long bytes) => Interlocked.Add(ref _held, bytes);
}
