using System.Globalization;
using System.Text;

namespace Praetor.Templates.Library.Times;

/// <summary>
/// Go's layouts, which show how the time <c>Mon Jan 2 15:04:05 MST 2006</c> is written: https://pkg.go.dev/time#Layout.
/// </summary>
internal static class TimeLayout
{
    public const string Rfc3339 = "2006-01-02T15:04:05.999999999Z07:00";

    // If one element is a prefix of another, the longer element comes first.
    private static readonly string[] Elements =
        "January Jan Monday Mon MST 01 02 03 04 05 06 002 15 1 2006 2 __2 _2 3 4 5 PM pm -070000 -07:00:00 -0700 -07:00 -07 Z070000 Z07:00:00 Z0700 Z07:00 Z07".Split(
            ' '
        );

    /// <summary>
    /// Splits a layout into elements, each with the literal text before it. The last pair has an empty element.
    /// </summary>
    public static IEnumerable<(string Text, string Element)> Read(string layout)
    {
        var begin = 0;
        for (var at = 0; at < layout.Length; at++)
        {
            if (ElementAt(layout, at) is { } element)
            {
                yield return (layout[begin..at], element);
                begin = at + element.Length;
                at = begin - 1;
            }
        }

        yield return (layout[begin..], "");
    }

    public static string Format(Moment time, string layout)
    {
        var output = new StringBuilder();
        var (year, clock) = time.Civil;
        foreach (var (text, element) in Read(layout))
        {
            output.AppendBounded(text).Append(FormatElement(element, time, year, clock));
        }

        return output.ToString();
    }

    private static string? ElementAt(string layout, int at)
    {
        var rest = layout.AsSpan(at);
        if (rest is ['.' or ',', ('0' or '9') and var digit, ..])
        {
            var behind = rest[1..].TrimStart(digit);
            return behind is [>= '0' and <= '9', ..] ? null : rest[..^behind.Length].ToString();
        }

        foreach (var element in Elements)
        {
            if (rest.StartsWith(element, StringComparison.Ordinal))
            {
                var isWord = element is "Jan" or "Mon" && rest is [_, _, _, >= 'a' and <= 'z', ..];
                return isWord || rest.StartsWith("_2006", StringComparison.Ordinal) ? null : element;
            }
        }

        return null;
    }

    private static string FormatElement(string element, Moment time, long year, DateTime clock) =>
        element switch
        {
            "" => "",
            "January" => Moment.GetMonthName(clock.Month),
            "Jan" => Moment.GetMonthName(clock.Month)[..3],
            "Monday" => clock.DayOfWeek.ToString(),
            "Mon" => clock.DayOfWeek.ToString()[..3],
            "2006" => Digits(year, 4),
            "06" => Digits(Math.Max(year, 0) % 100, 2),
            "1" or "01" => Digits(clock.Month, element.Length),
            "2" or "02" => Digits(clock.Day, element.Length),
            "_2" => Digits(clock.Day, 1).PadLeft(2),
            "002" => Digits(clock.DayOfYear, 3),
            "__2" => Digits(clock.DayOfYear, 1).PadLeft(3),
            "15" => Digits(clock.Hour, 2),
            "3" or "03" => Digits(((clock.Hour + 11) % 12) + 1, element.Length),
            "4" or "04" => Digits(clock.Minute, element.Length),
            "5" or "05" => Digits(clock.Second, element.Length),
            "PM" => clock.Hour < 12 ? "AM" : "PM",
            "pm" => clock.Hour < 12 ? "am" : "pm",
            "MST" => time.Zone.At(time.Seconds) is ({ Length: > 0 } name, _)
                ? name
                : FormatElement("-0700", time, year, clock),
            ['.' or ',', ..] => FormatFraction(element, time.Nanoseconds),
            _ => FormatOffset(element, time.Zone.At(time.Seconds).Offset),
        };

    private static string FormatFraction(string element, int nanoseconds)
    {
        var text = element[0] + Digits(nanoseconds, 9)[..Math.Min(element.Length - 1, 9)];
        return element[1] == '0' ? text : text.TrimEnd('0').TrimEnd(element[0]);
    }

    private static string FormatOffset(string element, int offset)
    {
        var size = Math.Abs(offset);
        int[] parts = [size / 3600, size / 60 % 60, size % 60];
        var digits = parts.Take(element.Count(char.IsAsciiDigit) / 2).Select(static it => Digits(it, 2));
        return element[0] == 'Z' && offset == 0
            ? "Z"
            : (offset < 0 ? "-" : "+") + string.Join(element.Contains(':') ? ":" : "", digits);
    }

    private static string Digits(long value, int width) => value.ToString($"D{width}", CultureInfo.InvariantCulture);
}
