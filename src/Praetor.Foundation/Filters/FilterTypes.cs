using Praetor.Foundation.Text;

namespace Praetor.Foundation.Filters;

/// <summary>The types that fields have.</summary>
public static class FilterTypes
{
    public static FilterType<string> Text { get; } = new TextFilterType();

    public static FilterType<bool> Boolean { get; } = new ScalarFilterType<bool>("ParseBool", GoNumber.ParseBool);

    /// <summary>A signed integer, which always has 64 bits in Consul. Durations are compared in nanoseconds.</summary>
    public static FilterType<long> Number { get; } = new ScalarFilterType<long>("ParseInt", GoNumber.ParseInteger);

    /// <summary>An unsigned integer with the maximum of its type in Consul. Larger values are rejected.</summary>
    public static FilterType<ulong> UpTo(ulong max) =>
        new ScalarFilterType<ulong>(
            "ParseUint",
            (string text, out ulong value) =>
                GoNumber.ParseUnsigned(text, out value) is var fault && fault == GoNumberFault.None && value > max
                    ? GoNumberFault.Range
                    : fault
        );

    public static FilterType<IReadOnlyList<T>?> CreateList<T>(FilterType<T> element) => new ListFilterType<T>(element);

    public static FilterType<IReadOnlyDictionary<string, T>?> CreateMap<T>(FilterType<T> value) =>
        new MapFilterType<T>(value);

    /// <summary>
    /// A map in which a missing key is compared as the value <paramref name="missing"/>, except that it matches no
    /// pattern.
    /// </summary>
    public static FilterType<IReadOnlyDictionary<string, T>?> CreateMap<T>(FilterType<T> value, T missing) =>
        new MapFilterType<T>(value, () => missing);

    /// <summary>A record with the fields that can be selected.</summary>
    public static FilterType<T> Record<T>(params IReadOnlyList<FilterField<T>> fields) =>
        new RecordFilterType<T>(fields);
}
