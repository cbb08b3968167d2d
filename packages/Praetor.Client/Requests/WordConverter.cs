using System.Text.Json;
using System.Text.Json.Serialization;

namespace Praetor.Client;

/// <summary>An extensible enum, such as <see cref="CheckStatus"/>.</summary>
internal interface IWord<out T>
{
    static abstract T Create(string? value);
}

internal sealed class WordConverter<T> : JsonConverter<T>
    where T : struct, IWord<T>
{
    public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        T.Create(reader.GetString());

    public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.ToString());
}
