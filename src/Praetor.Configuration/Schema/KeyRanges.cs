using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Configuration.Schema;

/// <summary>
/// Declares what the empty, zero and extreme values of a key mean. Generated files have such values for unset fields,
/// and Consul accepts them, so they are replaced instead of rejected. A value outside of the range causes a warning.
/// </summary>
internal static class KeyRanges
{
    // Some timers of .NET accept only 24 days, and callers add to a timeout.
    public static readonly GoDuration TimerMax = GoDuration.FromSeconds(240 * 3600);

    public static ConfigKey<string> DefaultsIfEmpty(this ConfigKey<string> key) =>
        key.Adjust(value => value.Length > 0 ? value : key.DefaultValue, "An empty value selects the default.");

    public static ConfigKey<T> DefaultsUnlessPositive<T>(this ConfigKey<T> key)
        where T : struct, IComparable<T> =>
        key.Adjust(
            value => value.CompareTo(default) > 0 ? value : key.DefaultValue,
            "0 or a negative value selects the default."
        );

    public static ConfigKey<T> CapsAt<T>(this ConfigKey<T> key, T max)
        where T : struct, IComparable<T> =>
        key.Adjust(
            value => value.CompareTo(max) > 0 ? max : value,
            $"A value above {max} counts as {max}.",
            warns: true
        );

    public static ConfigKey<T> StartsAt<T>(this ConfigKey<T> key, T min)
        where T : struct, IComparable<T> =>
        key.Adjust(
            value => value.CompareTo(min) < 0 ? min : value,
            $"A value below {min} counts as {min}.",
            warns: true
        );

    /// <summary>Declares the effect of 0, such as "disables the cache", and gives negative values that effect.</summary>
    public static ConfigKey<T> AtZero<T>(this ConfigKey<T> key, string effect)
        where T : struct, IComparable<T> =>
        key.Adjust(static value => value.CompareTo(default) < 0 ? default : value, $"0 or a negative value {effect}.");

    /// <summary>Kestrel would fail every response because of one invalid header (RFC 9110, section 5).</summary>
    public static ConfigKey<IReadOnlyDictionary<string, string>> KeepsValidHeaders(
        this ConfigKey<IReadOnlyDictionary<string, string>> key
    )
    {
        return key.Adjust(
            static headers =>
                WireMap.From(
                    headers
                        .Where(static it => HttpToken.IsValid(it.Key))
                        .Select(static it => KeyValuePair.Create(it.Key, Clean(it.Value)))
                ),
            "A header with an invalid name is omitted, and a control character in a value becomes a space.",
            warns: true
        );

        static string Clean(string value) => string.Concat(value.Select(static it => char.IsControl(it) ? ' ' : it));
    }

    /// <summary>Marks a duration for which the agent waits.</summary>
    public static ConfigKey<GoDuration> SetsTimer(this ConfigKey<GoDuration> key) =>
        key.Adjust(
            static value => value > TimerMax ? TimerMax : new(Math.Max(value.Nanoseconds, 0)),
            "The agent limits the value to the range from 0 to 240h.",
            warns: true
        );

    public static ConfigKey<GoDuration> WaitsLongestUnlessPositive(this ConfigKey<GoDuration> key) =>
        key.Adjust(static value => value.Nanoseconds > 0 ? value : TimerMax, "0 or a negative value means 240h.");
}
