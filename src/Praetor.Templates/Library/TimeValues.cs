using Praetor.Foundation.Text;
using Praetor.Templates.Functions;
using Praetor.Templates.Library.Times;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library;

/// <summary>
/// The values of Go's time package, with the methods that templates can call: https://pkg.go.dev/time.
/// </summary>
public static class TimeValues
{
    /// <summary>Go's <c>time.Duration</c>, in nanoseconds.</summary>
    public static readonly GoType DurationType = GoType.Int64.Named("time.Duration", new FunctionSet());

    /// <summary>Go's <c>time.Time</c>. Its zero value is <see cref="Zero"/>.</summary>
    public static readonly GoType TimeType = new("time.Time", GoKind.Struct)
    {
        Methods = new FunctionSet(),
        JsonForm = static time => TimeLayout.Format(ToMoment(time), TimeLayout.Rfc3339),
    };

    private static readonly GoType MonthType = WithText(
        GoType.Int.Named("time.Month"),
        static month => Moment.GetMonthName((int)(nint)month)
    );
    private static readonly GoType WeekdayType = WithText(
        GoType.Int.Named("time.Weekday"),
        static day => ((DayOfWeek)(nint)day).ToString()
    );
    private static readonly GoType LocationType = WithText(
        new("*time.Location", GoKind.Pointer),
        static zone => ((Zone)zone).Name
    );

    /// <summary>The first moment of the year 1, which means "never".</summary>
    public static readonly GoNamed Zero = From(Moment.Zero);

    // The methods refer to the types above, so they are added after those types are initialized.
    static TimeValues()
    {
        AddParts();
        AddArithmetic();
        AddDurationMethods();
    }

    /// <summary>Creates a <c>time.Time</c> with the same UTC offset. If the offset is zero, the zone is UTC.</summary>
    /// <param name="moment">Its date, time and offset.</param>
    /// <param name="localZone">What the method <c>Local</c> converts to; null for UTC.</param>
    public static GoNamed From(DateTimeOffset moment, TimeZoneInfo? localZone = null) =>
        From(
            new Moment(
                moment.ToUnixTimeSeconds(),
                (int)(moment.UtcTicks % TimeSpan.TicksPerSecond * TimeSpan.NanosecondsPerTick),
                moment.Offset == TimeSpan.Zero ? Zone.Utc : new Zone("", (int)moment.Offset.TotalSeconds),
                localZone ?? TimeZoneInfo.Utc
            )
        );

    /// <summary>Creates a <c>time.Duration</c> from a number of nanoseconds.</summary>
    private static GoNamed ToDuration(long nanoseconds) => new(DurationType, nanoseconds);

    /// <summary>Formats a time with a Go layout such as <c>2006-01-02</c>.</summary>
    public static string Format(DateTimeOffset moment, string layout) =>
        TimeLayout.Format(ToMoment(From(moment)), layout);

    internal static GoNamed From(Moment moment) => new(TimeType, moment);

    /// <summary>
    /// Unwraps a value of <see cref="TimeType"/>. Returns the zero time for the type's <see cref="GoType.Zero"/>, which
    /// wraps nothing.
    /// </summary>
    internal static Moment ToMoment(object? time) => (time as GoNamed)?.Value as Moment ?? Moment.Zero;

    private static GoType WithText(GoType type, Func<object, string> text) =>
        type with
        {
            Methods = new FunctionSet().Add(
                new TemplateFunction("String", [], (_, all) => all[0] is GoNamed named ? text(named.Value) : "")
            ),
        };

    private static void AddParts()
    {
        Add("String", static time => TimeLayout.Format(time, "2006-01-02 15:04:05.999999999 -0700 MST"));
        Add("Format", [GoType.String], static (time, all) => TimeLayout.Format(time, all[1] as string ?? ""));
        Add("Unix", static time => time.Seconds);
        Add("UnixMilli", static time => Moment.Floor(time.Instant, 1_000_000).Quotient);
        Add("UnixMicro", static time => Moment.Floor(time.Instant, 1_000).Quotient);
        Add("UnixNano", static time => unchecked((long)time.Instant));
        Add("Year", static time => (nint)time.Civil.Year);
        Add("Month", static time => new GoNamed(MonthType, (nint)time.Civil.Clock.Month));
        Add("Day", static time => (nint)time.Civil.Clock.Day);
        Add("Weekday", static time => new GoNamed(WeekdayType, (nint)time.Civil.Clock.DayOfWeek));
        Add("YearDay", static time => (nint)time.Civil.Clock.DayOfYear);
        Add("Hour", static time => (nint)time.Civil.Clock.Hour);
        Add("Minute", static time => (nint)time.Civil.Clock.Minute);
        Add("Second", static time => (nint)time.Civil.Clock.Second);
        Add("Nanosecond", static time => (nint)time.Nanoseconds);
        Add("IsZero", static time => time.Instant == Moment.Zero.Instant);
        Add(
            "IsDST",
            static time =>
                time.Zone.Rules is { } rules && time.Zone.At(time.Seconds).Offset > rules.BaseUtcOffset.TotalSeconds
        );
        Add("Location", static time => new GoNamed(LocationType, time.Zone));
        Add("UTC", static time => From(time with { Zone = Zone.Utc }));
        Add("Local", static time => From(time with { Zone = Zone.Local(time.LocalZone) }));
        Add(
            "In",
            [LocationType],
            static (time, all) =>
                From(
                    time with
                    {
                        Zone =
                            (all[1] as GoNamed)?.Value as Zone
                            ?? throw new TemplateException("time: missing Location in call to Time.In"),
                    }
                )
        );
    }

    private static void AddArithmetic()
    {
        Add("Before", [TimeType], static (time, all) => time.Since(ToMoment(all[1])) < 0);
        Add("After", [TimeType], static (time, all) => time.Since(ToMoment(all[1])) > 0);
        Add("Equal", [TimeType], static (time, all) => time.Since(ToMoment(all[1])) == 0);
        Add("Compare", [TimeType], static (time, all) => (nint)Math.Sign(time.Since(ToMoment(all[1]))));
        Add("Sub", [TimeType], static (time, all) => ToDuration(time.Since(ToMoment(all[1]))));
        Add("Add", [DurationType], static (time, all) => From(time.Add(ToInteger(all[1]))));
        Add("Truncate", [DurationType], static (time, all) => From(Rounded(time, ToInteger(all[1]), 0)));
        Add(
            "Round",
            [DurationType],
            static (time, all) => From(Rounded(time, ToInteger(all[1]), ToInteger(all[1]) / 2))
        );
        Add(
            "AddDate",
            [GoType.Int, GoType.Int, GoType.Int],
            static (time, all) =>
            {
                var (year, clock) = time.Civil;
                return From(
                    time.On(
                        (Int128)year + ToInteger(all[1]),
                        (Int128)clock.Month + ToInteger(all[2]),
                        (Int128)clock.Day + ToInteger(all[3]),
                        (long)clock.TimeOfDay.TotalSeconds
                    )
                );
            }
        );
    }

    private static void AddDurationMethods()
    {
        AddDurationMethod("String", static it => new GoDuration(it).ToString());
        AddDurationMethod("Nanoseconds", static it => it);
        AddDurationMethod("Microseconds", static it => it / 1_000);
        AddDurationMethod("Milliseconds", static it => it / 1_000_000);
        AddDurationMethod("Seconds", static it => InUnits(it, Moment.Second));
        AddDurationMethod("Minutes", static it => InUnits(it, 60 * Moment.Second));
        AddDurationMethod("Hours", static it => InUnits(it, 3600 * Moment.Second));
        AddDurationMethod("Abs", static it => ToDuration(long.CreateSaturating(Int128.Abs(it))));
        DurationType
            .Methods?.Add(
                new TemplateFunction(
                    "Truncate",
                    [DurationType],
                    static (_, all) => ToDuration(Rounded(ToInteger(all[0]), ToInteger(all[1]), 0))
                )
            )
            .Add(
                new TemplateFunction(
                    "Round",
                    [DurationType],
                    static (_, all) => ToDuration(Rounded(ToInteger(all[0]), ToInteger(all[1]), ToInteger(all[1]) / 2))
                )
            );
    }

    // Go counts the multiples from the zero time.
    private static Moment Rounded(Moment time, long unit, long half) =>
        unit <= 0 ? time : time.Add(half - Moment.Floor(time.Instant - Moment.Zero.Instant + half, unit).Remainder);

    /// <summary>
    /// Adds <paramref name="half"/> to the magnitude of the duration, and then truncates towards zero to a multiple of
    /// the unit.
    /// </summary>
    internal static long Rounded(long duration, long unit, long half) =>
        unit <= 0 ? duration : long.CreateSaturating((Int128.Abs(duration) + half) / unit * unit * Math.Sign(duration));

    private static double InUnits(long duration, long unit) => (duration / unit) + ((double)(duration % unit) / unit);

    private static long ToInteger(object? value) => (long)(GoValues.ToInteger(value) ?? 0);

    private static void Add(string name, Func<Moment, object> body) => Add(name, [], (time, _) => body(time));

    private static void Add(string name, GoType[] parameters, Func<Moment, object?[], object> body) =>
        TimeType.Methods?.Add(new TemplateFunction(name, parameters, (_, all) => body(ToMoment(all[0]), all)));

    private static void AddDurationMethod(string name, Func<long, object> body) =>
        DurationType.Methods?.Add(new TemplateFunction(name, [], (_, all) => body(ToInteger(all[0]))));
}
