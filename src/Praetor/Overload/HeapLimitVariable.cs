using System.Globalization;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;

namespace Praetor.Overload;

/// <summary>
/// Detects a heap limit that the runtime has ignored. The runtime of the native executable accepts only hexadecimal
/// digits, and silently runs without a limit if the value has a prefix such as <c>0x</c>, or a unit.
/// </summary>
internal static class HeapLimitVariable
{
    private const string Name = "DOTNET_GCHeapHardLimit";

    /// <summary>Returns the error that prevents the agent's start, or null.</summary>
    public static string? Validate() => Validate(Environment.GetEnvironmentVariable(Name) ?? "", HeapLimit.Bytes);

    /// <param name="value">The variable's value, or empty.</param>
    /// <param name="limitBytes">The heap limit that is in effect.</param>
    internal static string? Validate(string value, long limitBytes)
    {
        if (value.Length == 0 || ParseDigits(value) is not null)
        {
            return null;
        }

        // The runtime of the other builds accepts the prefix.
        var meant = value.StartsWith("0x", StringComparison.OrdinalIgnoreCase) ? ParseDigits(value[2..]) : null;
        if (meant == 0 || meant == limitBytes)
        {
            return null;
        }

        var example = meant is null ? $"For example, {Name}=40000000 is 1 GiB" : $"Set {Name}={value[2..]}";
        return $"{Name} is {GoQuote.Quote(value)}, which does not set the heap limit. "
            + $"The value must be a number of bytes in hexadecimal digits, without 0x and without a unit. {example}";
    }

    private static long? ParseDigits(string text) =>
        long.TryParse(text, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var bytes) ? bytes : null;
}
