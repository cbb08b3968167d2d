namespace Praetor.Foundation.Limits;

/// <summary>The memory that the managed heap of this process may use.</summary>
public static class HeapLimit
{
    /// <summary>
    /// <c>DOTNET_GCHeapHardLimit</c>, or else 75% of the container's limit, or else the host's memory.
    /// </summary>
    public static long Bytes { get; } = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;
}
