using System.Globalization;
using Praetor.Foundation.Text;

namespace Praetor.Templates.Library.Times;

/// <summary>Reads a time by a <see cref="TimeLayout"/>: https://pkg.go.dev/time#ParseInLocation.</summary>
internal sealed class TimeReader(string text)
{
    private static readonly string[] Months = [.. Enumerable.Range(1, 12).Select(Moment.GetMonthName)];
    private static readonly string[] Weekdays = Enum.GetNames<DayOfWeek>();

    private int _at;
    private int _year;
    private int? _month;
    private int? _day;
    private int? _dayOfYear;
    private int _hour;
    private int _minute;
    private int _second;
    private int _nanoseconds;
    private bool? _isAfternoon;
    private int? _offset;
    private string _zoneName = "";
    private string? _outOfRange;

    private ReadOnlySpan<char> Rest => text.AsSpan(_at);

    /// <summary>
    /// Parses a time, in the local zone unless the text specifies a zone. On failure, returns null and Go's error
    /// message.
    /// </summary>
    public static Moment? Read(string layout, string text, TimeZoneInfo localZone, out string error)
    {
        var reader = new TimeReader(text);
        var fault = reader.Validate(layout) ?? reader.ValidateDate();
        error = fault is null ? "" : $"parsing time {GoQuote.Quote(text)}{fault}";
        return fault is null ? reader.MomentIn(localZone) : null;
    }

    private string? Validate(string layout)
    {
        var elements = TimeLayout.Read(layout).ToArray();
        foreach (var (index, (plain, element)) in elements.Index())
        {
            if (!Skip(plain))
            {
                return Mismatch(layout, _at, plain);
            }

            var begin = _at;
            if (!Take(element) || _outOfRange is not null)
            {
                return _outOfRange is null ? Mismatch(layout, begin, element) : $": {_outOfRange} out of range";
            }

            // Seconds may have a fraction that the layout does not show.
            if (element is "5" or "05" && elements[index + 1].Element is not ['.' or ',', ..])
            {
                TakeFraction(".9");
            }
        }

        return Rest.IsEmpty ? null : $": extra text: {GoQuote.Quote(text[_at..])}";
    }

    private string Mismatch(string layout, int at, string element) =>
        $" as {GoQuote.Quote(layout)}: cannot parse {GoQuote.Quote(text[at..])} as {GoQuote.Quote(element)}";

    /// <summary>Consumes the layout's literal text. A run of spaces matches a run of spaces of any length.</summary>
    private bool Skip(ReadOnlySpan<char> plain)
    {
        while (!plain.IsEmpty)
        {
            if (plain[0] == ' ' && Rest is [] or [' ', ..])
            {
                plain = plain.TrimStart(' ');
                _at = text.Length - Rest.TrimStart(' ').Length;
            }
            else if (Pass(plain[..1]))
            {
                plain = plain[1..];
            }
            else
            {
                return false;
            }
        }

        return true;
    }

    private bool Take(string element)
    {
        // Each underscore matches one optional space.
        _at += Rest.CommonPrefixLength("  ".AsSpan(0, element.Count('_')));
        var least = element is ['0', ..] ? element.Length : 1;
        return element switch
        {
            "" => true,
            "2006" => (_year = Number(4, 4)) >= 0,
            "06" => Number(2, 2) is >= 0 and var year && (_year = year + (year >= 69 ? 1900 : 2000)) > 0,
            "January" or "Jan" => (_month = Name(Months, isShort: element == "Jan") + 1) > 0,
            "Monday" or "Mon" => Name(Weekdays, isShort: element == "Mon") >= 0,
            "1" or "01" => (_month = InRange(Number(least, 2), 1, 12, "month")) >= 0,
            "2" or "02" or "_2" => (_day = Number(least, 2)) >= 0,
            "002" or "__2" => (_dayOfYear = Number(least, 3)) >= 0,
            "15" => (_hour = InRange(Number(1, 2), 0, 23, "hour")) >= 0,
            "3" or "03" => (_hour = InRange(Number(least, 2), 0, 12, "hour")) >= 0,
            "4" or "04" => (_minute = InRange(Number(least, 2), 0, 59, "minute")) >= 0,
            "5" or "05" => (_second = InRange(Number(least, 2), 0, 59, "second")) >= 0,
            "PM" or "pm" => (_isAfternoon = Pass(element)) is true || Pass(element == "PM" ? "AM" : "am"),
            "MST" => TakeZoneName(),
            ['.' or ',', ..] => TakeFraction(element),
            _ => TakeOffset(element),
        };
    }

    private bool TakeFraction(string element)
    {
        var isOptional = element[1] == '9';
        if (Rest is not ['.' or ',', >= '0' and <= '9', ..])
        {
            return isOptional;
        }

        var digits = Digits(_at + 1, isOptional ? int.MaxValue : element.Length - 1);
        _at += 1 + digits.Length;
        _nanoseconds = int.Parse(digits.PadRight(9, '0').AsSpan(0, 9), CultureInfo.InvariantCulture);
        return isOptional || digits.Length == element.Length - 1;
    }

    private bool TakeOffset(string element)
    {
        if (element[0] == 'Z' && Pass("Z"))
        {
            _zoneName = Zone.Utc.Name;
            return true;
        }

        var sign =
            Pass("-") ? -1
            : Pass("+") ? 1
            : 0;
        _offset = 0;
        (int Seconds, int Most, string Name)[] units = [(3600, 24, "hour"), (60, 60, "minute"), (1, 60, "second")];
        foreach (var (seconds, most, name) in units.Take(element.Count(char.IsAsciiDigit) / 2))
        {
            if (
                sign == 0
                || (seconds < 3600 && element.Contains(':') && !Pass(":"))
                || Number(2, 2) is not (>= 0 and var count)
            )
            {
                return false;
            }

            _offset += sign * seconds * InRange(count, 0, most, "time zone offset " + name);
        }

        return true;
    }

    private bool TakeZoneName()
    {
        var capitals = Rest.IndexOfAnyExceptInRange('A', 'Z') is >= 0 and var end ? end : Rest.Length;
        var length = Rest switch
        {
            ['U', 'T', 'C', ..] => 3,
            ['C', 'h', 'S', 'T', ..] or ['M', 'e', 'S', 'T', ..] or ['W', 'I', 'T', 'A', ..] => 4,
            ['G', 'M', 'T', ..] => 3 + MeasureHours(_at + 3),
            [_, _, _, ..] when capitals == 0 => MeasureHours(_at),
            _ => capitals == 3 || (capitals is 4 or 5 && Rest[capitals - 1] == 'T') ? capitals : 0,
        };
        _zoneName = text.Substring(_at, length);
        _at += length;
        return length > 0;
    }

    private int MeasureHours(int at) =>
        text.AsSpan(at) is ['+' or '-', ..]
        && Digits(at + 1, int.MaxValue) is var digits
        && GoNumber.ParseDecimal(digits, out var hours) == GoNumberFault.None
        && hours <= 23
            ? 1 + digits.Length
            : 0;

    private bool Pass(ReadOnlySpan<char> token, StringComparison comparison = StringComparison.Ordinal)
    {
        var stands = Rest.StartsWith(token, comparison);
        _at += stands ? token.Length : 0;
        return stands;
    }

    private string Digits(int at, int most) =>
        text.Substring(
            at,
            Math.Min(
                most,
                text.AsSpan(at).IndexOfAnyExceptInRange('0', '9') is >= 0 and var end ? end : text.Length - at
            )
        );

    /// <summary>Reads a decimal number. Returns -1 if it has too few digits.</summary>
    private int Number(int least, int most)
    {
        var digits = Digits(_at, most);
        _at += digits.Length;
        return digits.Length < least ? -1 : int.Parse(digits, CultureInfo.InvariantCulture);
    }

    private int Name(string[] names, bool isShort) =>
        Array.FindIndex(names, name => Pass(isShort ? name[..3] : name, StringComparison.OrdinalIgnoreCase));

    private int InRange(int number, int least, int most, string name)
    {
        _outOfRange ??= number >= 0 && (number < least || number > most) ? name : null;
        return number;
    }

    private string? ValidateDate()
    {
        if (_dayOfYear is { } count)
        {
            var (year, date) = Moment.Zero.On(_year, 1, count, 0).Civil;
            if (year != _year)
            {
                return ": day-of-year out of range";
            }

            if ((_month ??= date.Month) != date.Month)
            {
                return ": day-of-year does not match month";
            }

            if ((_day ??= date.Day) != date.Day)
            {
                return ": day-of-year does not match day";
            }

            return null;
        }

        return Moment.Zero.On(_year, _month ?? 1, _day ?? 1, 0).Civil.Clock.Day == (_day ?? 1)
            ? null
            : ": day out of range";
    }

    private Moment MomentIn(TimeZoneInfo localZone)
    {
        var hour = _isAfternoon switch
        {
            true when _hour < 12 => _hour + 12,
            false when _hour == 12 => 0,
            _ => _hour,
        };
        var local = Zone.Local(localZone);
        Moment In(Zone zone) =>
            new Moment(0, _nanoseconds, zone, localZone).On(
                _year,
                _month ?? 1,
                _day ?? 1,
                (hour * 3600) + (_minute * 60) + _second
            );

        if (_zoneName == Zone.Utc.Name || (_offset is null && _zoneName.Length == 0))
        {
            return In(_zoneName.Length == 0 ? local : Zone.Utc);
        }

        // Go parses a time with a zone such as GMT+3 as UTC, and displays it with the offset.
        if (
            _offset is null
            && _zoneName is ['G', 'M', 'T', .. var shift]
            && GoNumber.ParseDecimal(shift, out var hours) == GoNumberFault.None
        )
        {
            return In(Zone.Utc) with { Zone = new Zone(_zoneName, (int)hours * 3600) };
        }

        // The offset of an abbreviation is known only if the local zone uses it for standard or daylight saving time.
        // Each of them lasts at least a quarter of the year.
        const int Quarter = 91 * 86_400;
        var near = In(Zone.Utc).Seconds;
        var named = Enumerable
            .Range(0, 4)
            .Select(step => local.At(near + (step * Quarter)))
            .FirstOrDefault(it => it.Name == _zoneName);
        var time = In(new Zone(_zoneName, _offset ?? named.Offset));
        var (name, offset) = local.At(time.Seconds);
        var isLocal = _offset is null
            ? named.Name is not null
            : offset == _offset && (_zoneName.Length == 0 || _zoneName == name);
        return isLocal ? time with { Zone = local } : time;
    }
}
