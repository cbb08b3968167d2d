using System.Text.RegularExpressions;
using Praetor.Foundation.Text;
using Praetor.Templates.Library.Times;

namespace Praetor.Templates.Library.Formats;

/// <summary>
/// What a scalar without quotes means in YAML 1.1 (https://yaml.org/type/), as Go's yaml.v2 reads it.
/// </summary>
internal static partial class YamlScalars
{
    private static readonly string[] TimeLayouts =
    [
        "2006-1-2T15:4:5.999999999Z07:00",
        "2006-1-2t15:4:5.999999999Z07:00",
        "2006-1-2 15:4:5.999999999",
        "2006-1-2",
    ];

    /// <summary>Returns the nil, boolean or number that the text represents, or otherwise the text itself.</summary>
    public static object? Resolve(string text) =>
        text switch
        {
            "" or "~" or "null" or "Null" or "NULL" => null,
            "y" or "Y" or "yes" or "Yes" or "YES" or "true" or "True" or "TRUE" or "on" or "On" or "ON" => true,
            "n" or "N" or "no" or "No" or "NO" or "false" or "False" or "FALSE" or "off" or "Off" or "OFF" => false,
            ".nan" or ".NaN" or ".NAN" => double.NaN,
            ".inf" or ".Inf" or ".INF" or "+.inf" or "+.Inf" or "+.INF" => double.PositiveInfinity,
            "-.inf" or "-.Inf" or "-.INF" => double.NegativeInfinity,
            ['.', ..] => ParseNumber(text) ?? text,
            ['+' or '-' or (>= '0' and <= '9'), ..] => ParseNumber(text.Replace("_", "", StringComparison.Ordinal))
                ?? text,
            _ => text,
        };

    /// <summary>Whether a YAML parser could read the unquoted text as something other than a string.</summary>
    public static bool NeedsQuotes(string text) =>
        Resolve(text) is not string || Base60().IsMatch(text) || IsTime(text);

    private static bool IsTime(string text) =>
        text is [>= '0' and <= '9', _, _, _, '-', ..]
        && TimeLayouts.Any(layout => TimeReader.Read(layout, text, TimeZoneInfo.Utc, out _) is not null);

    private static object? ParseNumber(string text)
    {
        if (GoNumber.ParseInteger(text, out var whole) == GoNumberFault.None)
        {
            return (object)(nint)whole;
        }

        if (GoNumber.ParseUnsigned(text, out var large) == GoNumberFault.None)
        {
            return (object)large;
        }

        if (GoNumber.ParseFloat(text, out var real) == GoNumberFault.None && double.IsFinite(real))
        {
            return (object)real;
        }

        return null;
    }

    [GeneratedRegex(@"^[-+]?[0-9][0-9_]*(:[0-5]?[0-9])+(\.[0-9_]*)?\z", RegexOptions.ExplicitCapture)]
    private static partial Regex Base60();
}
