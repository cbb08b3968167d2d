using System.Globalization;

namespace Praetor.Templates.Library.Times;

/// <summary>Go's <c>time.Location</c>: a zone with rules, or a name with a constant offset in seconds.</summary>
internal sealed record Zone(string Name, int Offset = 0, TimeZoneInfo? Rules = null)
{
    public static readonly Zone Utc = new("UTC");

    public static Zone Local(TimeZoneInfo rules) => new("Local", Rules: rules);

    /// <summary>
    /// Returns the zone's abbreviation and UTC offset at a Unix time. The time and the offset are in seconds. The
    /// abbreviation is empty if it is unknown.
    /// </summary>
    public (string Name, int Offset) At(long seconds)
    {
        if (Rules is null)
        {
            return (Name, Offset);
        }

        // .NET's rules cover the years 1 to 9999.
        var moment = DateTimeOffset.FromUnixTimeSeconds(Math.Clamp(seconds, -62_135_000_000, 253_402_000_000));
        var offset = (int)Rules.GetUtcOffset(moment).TotalSeconds;
        var name = Rules.IsDaylightSavingTime(moment) ? Rules.DaylightName : Rules.StandardName;
        return (
            !name.Contains(' ') ? name
            : offset == 0 ? "UTC"
            : "",
            offset
        );
    }
}

/// <summary>
/// Go's <c>time.Time</c>. .NET's times have no nanoseconds and no year 0, which is the year of a parsed time of day.
/// </summary>
/// <param name="Seconds">The Unix time in seconds.</param>
/// <param name="Nanoseconds">0 to 999,999,999.</param>
/// <param name="Zone">The time zone in which the time is displayed.</param>
/// <param name="LocalZone">What the method <c>Local</c> converts to.</param>
internal sealed record Moment(long Seconds, int Nanoseconds, Zone Zone, TimeZoneInfo LocalZone)
{
    public const long Second = 1_000_000_000;

    private const int SecondsPerDay = 86_400;

    // The calendar repeats every 400 years, including weekdays. Every date is therefore mapped to the years 2000 to
    // 2399, which .NET's calendar supports.
    private const long SecondsPerCycle = 146_097L * SecondsPerDay;
    private const long SecondsTo2000 = 946_684_800;

    /// <summary>The first moment of the year 1, which means "never".</summary>
    public static readonly Moment Zero = new(-62_135_596_800, 0, Zone.Utc, TimeZoneInfo.Utc);

    /// <summary>In nanoseconds since 1970.</summary>
    public Int128 Instant => ((Int128)Seconds * Second) + Nanoseconds;

    /// <summary>
    /// The date and time in this moment's zone. Year is the real year. Clock has the other components, in a year
    /// between 2000 and 2399 that has the same calendar.
    /// </summary>
    public (long Year, DateTime Clock) Civil
    {
        get
        {
            var (cycles, rest) = Floor((Int128)Seconds + Zone.At(Seconds).Offset - SecondsTo2000, SecondsPerCycle);
            var clock = DateTime.UnixEpoch.AddTicks((SecondsTo2000 + rest) * TimeSpan.TicksPerSecond);
            return (clock.Year + (400 * cycles), clock);
        }
    }

    public static string GetMonthName(int month) => CultureInfo.InvariantCulture.DateTimeFormat.GetMonthName(month);

    /// <summary>
    /// The time of a date in this zone. A month, day or second outside of its range carries over, as in Go's
    /// <c>time.Date</c>.
    /// </summary>
    public Moment On(Int128 year, Int128 month, Int128 day, long secondOfDay)
    {
        var (cycles, months) = Floor(((year - 2000) * 12) + month - 1, 400 * 12);
        var first = new DateTimeOffset(2000 + (int)(months / 12), 1 + (int)(months % 12), 1, 0, 0, 0, TimeSpan.Zero);
        var shown = unchecked(
            (long)(
                first.ToUnixTimeSeconds()
                + ((Int128)cycles * SecondsPerCycle)
                + ((day - 1) * SecondsPerDay)
                + secondOfDay
            )
        );
        return this with { Seconds = unchecked(shown - Zone.At(shown - Zone.At(shown).Offset).Offset) };
    }

    public Moment Add(Int128 nanoseconds)
    {
        var (seconds, rest) = Floor(Instant + nanoseconds, Second);
        return this with { Seconds = seconds, Nanoseconds = (int)rest };
    }

    /// <summary>
    /// Returns the difference in nanoseconds, clamped to the range of <c>int64</c> (about 292 years).
    /// </summary>
    public long Since(Moment earlier) => long.CreateSaturating(Instant - earlier.Instant);

    /// <summary>The quotient rounded down, and the remainder, which is never negative.</summary>
    public static (long Quotient, long Remainder) Floor(Int128 value, long divisor)
    {
        var remainder = ((value % divisor) + divisor) % divisor;
        return (unchecked((long)((value - remainder) / divisor)), (long)remainder);
    }
}
