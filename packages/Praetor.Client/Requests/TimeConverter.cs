using System.Text.Json;
using System.Text.Json.Serialization;

namespace Praetor.Client;

/// <summary>
/// The agent writes a time that is not set as the beginning of the year 1. That time is read as null.
/// </summary>
internal sealed class TimeConverter : JsonConverter<DateTimeOffset?>
{
    public override DateTimeOffset? Read(
        ref Utf8JsonReader reader,
        Type typeToConvert,
        JsonSerializerOptions options
    ) => reader.GetDateTimeOffset() is { Year: > 1 } time ? time : null;

    public override void Write(Utf8JsonWriter writer, DateTimeOffset? value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.GetValueOrDefault());
}
