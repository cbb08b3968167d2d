namespace Praetor.Foundation.Wire;

/// <summary>
/// Estimates the bytes that values take in the managed heap of a 64-bit process. Quotas use these estimates through the
/// <c>HeapBytes</c> of records.
/// </summary>
public static class HeapSize
{
    private const long WordBytes = 8;

    // The header of an array or string, with its length.
    private const long ArrayBytes = 3 * WordBytes;

    /// <summary>Excludes the objects that the fields refer to.</summary>
    public static long EstimateObject(int fields) => (2 + fields) * WordBytes;

    public static long EstimateBytes(long length) => length == 0 ? 0 : ArrayBytes + length;

    public static long EstimateText(string? text) => EstimateBytes(2L * (text?.Length ?? 0));

    public static long EstimateList<T>(IReadOnlyList<T>? list, Func<T, long> sizeOf)
    {
        var bytes = list is null ? 0 : ArrayBytes;
        for (var i = 0; i < list?.Count; i++)
        {
            bytes += WordBytes + sizeOf(list[i]);
        }

        return bytes;
    }

    /// <summary>Assumes that the map is stored as a <see cref="WireMap{T}"/>.</summary>
    public static long EstimateMap<T>(IReadOnlyDictionary<string, T>? map, Func<T, long> sizeOf)
    {
        if (map is not { Count: > 0 })
        {
            return 0;
        }

        var bytes = EstimateObject(fields: 2) + (2 * ArrayBytes);
        foreach (var (key, value) in map)
        {
            bytes += (2 * WordBytes) + EstimateText(key) + sizeOf(value);
        }

        return bytes;
    }

    /// <summary>Estimates the size of an untyped tree.</summary>
    public static long EstimateDynamic(object? value) =>
        value switch
        {
            null => 0,
            string text => EstimateText(text),
            IReadOnlyDictionary<string, object?> map => EstimateMap(map, EstimateDynamic),
            IReadOnlyList<object?> list => EstimateList(list, EstimateDynamic),
            _ => EstimateObject(fields: 1),
        };
}
