using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Praetor.Client;

/// <summary>
/// Reads a duration as a number of nanoseconds or as a text such as <c>1h30m</c>, and writes it as a text. Other texts
/// are read as null, because the agent sends an empty text for no duration, and the catalog stores any text.
/// </summary>
internal sealed partial class DurationConverter : JsonConverter<TimeSpan?>
{
    public static string Format(TimeSpan value) =>
        value.Ticks % TimeSpan.TicksPerMillisecond == 0
            ? FormattableString.Invariant($"{value.Ticks / TimeSpan.TicksPerMillisecond}ms")
            : FormattableString.Invariant($"{value.Ticks}00ns");

    public override void Write(Utf8JsonWriter writer, TimeSpan? value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value is { } duration ? Format(duration) : null);

    public override TimeSpan? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TokenType == JsonTokenType.Number
            ? TimeSpan.FromTicks(reader.GetInt64() / TimeSpan.NanosecondsPerTick)
            : Parse(reader.GetString() ?? "");

    private static TimeSpan? Parse(string text)
    {
        var match = Duration().Match(text);
        var ticks = match
            .Groups["number"]
            .Captures.Zip(match.Groups["unit"].Captures)
            .Sum(it => decimal.Parse(it.First.Value, CultureInfo.InvariantCulture) * GetTicksPerUnit(it.Second.Value));
        return match.Success && ticks <= long.MaxValue
            ? TimeSpan.FromTicks((long)(text[0] == '-' ? -ticks : ticks))
            : null;
    }

    private static decimal GetTicksPerUnit(string unit) =>
        unit switch
        {
            "h" => TimeSpan.TicksPerHour,
            "m" => TimeSpan.TicksPerMinute,
            "s" => TimeSpan.TicksPerSecond,
            "ms" => TimeSpan.TicksPerMillisecond,
            "ns" => 1m / TimeSpan.NanosecondsPerTick,
            _ => TimeSpan.TicksPerMicrosecond,
        };

    // The limits on the digits and on the parts keep the sum within a decimal.
    [GeneratedRegex(@"^[-+]?(0|((?<number>[0-9]{1,17}(\.[0-9]*)?|\.[0-9]+)(?<unit>ns|us|µs|μs|ms|s|m|h)){1,8})$")]
    private static partial Regex Duration();
}
