using System.Buffers.Binary;
using System.Globalization;

namespace Praetor.Foundation.Wire;

/// <summary>
/// A moment as Go marshals it: 15 bytes of version, seconds since the year 1 (UTC), nanoseconds and the zone's offset.
/// Finer than <see cref="DateTimeOffset"/>, so that what was read is written back unchanged.
/// </summary>
/// <param name="Seconds">Since 0001-01-01T00:00:00Z; may be negative in bytes from elsewhere.</param>
/// <param name="Nanoseconds">0 to 999,999,999.</param>
/// <param name="OffsetMinutes">The zone's offset; <see cref="Utc"/> for UTC.</param>
public readonly record struct GoTime(long Seconds, int Nanoseconds, short OffsetMinutes) : IComparable<GoTime>
{
    /// <summary>The offset that marks UTC, as opposed to a zone whose offset is zero.</summary>
    public const short Utc = -1;

    /// <summary>How many bytes a time takes.</summary>
    public const int Size = 15;

    private const byte Version = 1;

    /// <summary>Go's zero time, which means "never".</summary>
    public static readonly GoTime Zero = new(0, 0, Utc);

    /// <summary>Whether this is the zero time, whatever its zone.</summary>
    public bool IsZero => Seconds == 0 && Nanoseconds == 0;

    /// <summary>Converts the time and sets its zone to UTC.</summary>
    public static GoTime From(DateTimeOffset moment)
    {
        var ticks = moment.UtcTicks;
        var nanoseconds = ticks % TimeSpan.TicksPerSecond * TimeSpan.NanosecondsPerTick;
        return new GoTime(ticks / TimeSpan.TicksPerSecond, (int)nanoseconds, Utc);
    }

    /// <summary>Converts to UTC with a precision of 100 ns. Times outside of the years 1 to 9999 are clamped.</summary>
    public DateTimeOffset ToDateTimeOffset()
    {
        if (Seconds < 0)
        {
            return DateTimeOffset.MinValue;
        }

        return Seconds > DateTimeOffset.MaxValue.UtcTicks / TimeSpan.TicksPerSecond
            ? DateTimeOffset.MaxValue
            : new DateTimeOffset(
                Seconds * TimeSpan.TicksPerSecond + Nanoseconds / TimeSpan.NanosecondsPerTick,
                TimeSpan.Zero
            );
    }

    /// <summary>Writes the 15 bytes.</summary>
    /// <param name="destination">At least <see cref="Size"/> bytes.</param>
    public void WriteTo(Span<byte> destination)
    {
        destination[0] = Version;
        BinaryPrimitives.WriteInt64BigEndian(destination[1..], Seconds);
        BinaryPrimitives.WriteInt32BigEndian(destination[9..], Nanoseconds);
        BinaryPrimitives.WriteInt16BigEndian(destination[13..], OffsetMinutes);
    }

    /// <summary>Decodes the 15 bytes. Returns false if they are not a valid time.</summary>
    public static bool TryRead(ReadOnlySpan<byte> source, out GoTime time)
    {
        time = Zero;
        if (source.Length != Size || source[0] != Version)
        {
            return false;
        }

        var nanoseconds = BinaryPrimitives.ReadInt32BigEndian(source[9..]);
        if (nanoseconds is < 0 or > 999_999_999)
        {
            return false;
        }

        var seconds = BinaryPrimitives.ReadInt64BigEndian(source[1..]);
        time = new GoTime(seconds, nanoseconds, BinaryPrimitives.ReadInt16BigEndian(source[13..]));
        return true;
    }

    /// <summary>
    /// Formats as RFC 3339 without trailing zeros, as Go's JSON does: <c>2026-12-17T08:03:14.10261292Z</c>.
    /// </summary>
    public override string ToString()
    {
        var isUtc = OffsetMinutes is Utc or 0;
        var offset = TimeSpan.FromMinutes(isUtc ? 0 : OffsetMinutes);
        // Another node may send the minimum or maximum time with any offset.
        var ticks = (this with { Nanoseconds = 0 }).ToDateTimeOffset().UtcTicks + offset.Ticks;
        var local = new DateTime(Math.Clamp(ticks, DateTime.MinValue.Ticks, DateTime.MaxValue.Ticks));
        var decimals = Nanoseconds.ToString("D9", CultureInfo.InvariantCulture).TrimEnd('0');
        return local.ToString("yyyy-MM-ddTHH:mm:ss", CultureInfo.InvariantCulture)
            + (decimals.Length == 0 ? "" : "." + decimals)
            + (
                isUtc
                    ? "Z"
                    : (offset < TimeSpan.Zero ? "-" : "+") + offset.ToString("hh\\:mm", CultureInfo.InvariantCulture)
            );
    }

    /// <summary>Parses the format of <see cref="ToString"/>. Returns false if the text is not a valid time.</summary>
    public static bool TryParse(string text, out GoTime time)
    {
        time = Zero;
        const int WholeSeconds = 19;
        if (text.Length <= WholeSeconds)
        {
            return false;
        }

        // .NET would round the time to seven decimals, which can change the second.
        var decimals = "";
        if (text[WholeSeconds] == '.')
        {
            decimals = string.Concat(text.Skip(WholeSeconds + 1).TakeWhile(char.IsAsciiDigit));
            text = text.Remove(WholeSeconds, decimals.Length == 0 ? 0 : decimals.Length + 1);
        }

        // Without a zone after the seconds, .NET would assume the zone of this host.
        if (
            text.Length == WholeSeconds
            || !DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.None, out var moment)
        )
        {
            return false;
        }

        var nanoseconds = decimals.Length == 0 ? "0" : decimals.PadRight(9, '0')[..9];
        var offset = text.EndsWith('Z') ? Utc : (short)moment.Offset.TotalMinutes;
        time = new GoTime(
            moment.UtcTicks / TimeSpan.TicksPerSecond,
            int.Parse(nanoseconds, CultureInfo.InvariantCulture),
            offset
        );
        return true;
    }

    /// <summary>Earlier first; the zone does not matter.</summary>
    public int CompareTo(GoTime other)
    {
        var bySeconds = Seconds.CompareTo(other.Seconds);
        return bySeconds != 0 ? bySeconds : Nanoseconds.CompareTo(other.Nanoseconds);
    }

    public static bool operator <(GoTime left, GoTime right) => left.CompareTo(right) < 0;

    public static bool operator >(GoTime left, GoTime right) => left.CompareTo(right) > 0;

    public static bool operator <=(GoTime left, GoTime right) => left.CompareTo(right) <= 0;

    public static bool operator >=(GoTime left, GoTime right) => left.CompareTo(right) >= 0;
}
