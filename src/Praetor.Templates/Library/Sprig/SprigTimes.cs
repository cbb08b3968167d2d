using Praetor.Foundation.Text;
using Praetor.Templates.Functions;
using Praetor.Templates.Library.Times;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Sprig;

/// <summary>Sprig's dates and durations: https://masterminds.github.io/sprig/date.html.</summary>
internal static class SprigTimes
{
    private static readonly (string Name, long Seconds)[] Units =
    [
        ("y", 365 * 86_400),
        ("mo", 30 * 86_400),
        ("d", 86_400),
        ("h", 3600),
        ("m", 60),
        ("s", 1),
    ];

    public static void AddTo(FunctionSet sprig, LibraryInputs inputs)
    {
        Moment Now() => TimeValues.ToMoment(TimeValues.From(inputs.Now()));

        sprig
            .Add(
                "toDate",
                (string layout, string text) =>
                    TimeValues.From(
                        TimeReader.Read(layout, text, inputs.LocalZone, out var error)
                            ?? throw new TemplateException(error)
                    )
            )
            .FailingOnlyAsMust("toDate", TimeValues.Zero)
            .Add(
                new TemplateFunction(
                    "unixEpoch",
                    [TimeValues.TimeType],
                    static (_, all) => Casts.Text(TimeValues.ToMoment(all[0]).Seconds)
                )
            )
            .Add(
                new TemplateFunction(
                    "mustDateModify",
                    [GoType.String, TimeValues.TimeType],
                    static (_, all) => Modified(Casts.Text(all[0]), TimeValues.ToMoment(all[1]))
                )
            )
            .Alias("mustDateModify", "must_date_modify")
            .Add("ago", (object? time) => Ago(time, Now()))
            .Add<object?>("duration", Duration)
            .Add("durationRound", (object? value) => InLargestUnit(ToNanoseconds(value, Now)));
    }

    private static GoNamed Modified(string change, Moment time) =>
        GoDuration.TryParse(change, out var duration, out var error)
            ? TimeValues.From(time.Add(duration.Nanoseconds))
            : throw new TemplateException(error);

    private static string Ago(object? time, Moment now)
    {
        var then = time switch
        {
            GoNamed { Value: Moment moment } => moment,
            nint or long => now with { Seconds = Casts.Integer(time), Nanoseconds = 0 },
            _ => now,
        };
        return new GoDuration(TimeValues.Rounded(now.Since(then), Moment.Second, Moment.Second / 2)).ToString();
    }

    // As in Sprig, only an int64 or a string is read as a number of seconds. An int is treated as 0.
    private static string Duration(object? value)
    {
        var seconds =
            value is string text && GoNumber.ParseDecimal(text, out var read) == GoNumberFault.None
                ? read
                : value as long? ?? 0;
        return new GoDuration(unchecked(seconds * Moment.Second)).ToString();
    }

    private static long ToNanoseconds(object? value, Func<Moment> now) =>
        value switch
        {
            string text when GoDuration.TryParse(text, out var duration, out _) => duration.Nanoseconds,
            GoNamed { Value: Moment time } => now().Since(time),
            _ => value as long? ?? 0,
        };

    private static string InLargestUnit(long nanoseconds)
    {
        var size = Int128.Abs(nanoseconds);
        return Units
            .Where(unit => size > unit.Seconds * Moment.Second)
            .Select(unit => $"{size / Moment.Second / unit.Seconds}{unit.Name}")
            .FirstOrDefault("0s");
    }
}
