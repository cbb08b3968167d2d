using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Praetor.Client.Models;

/// <summary>The certificates that verify the key server of a JWT provider. Set exactly one property.</summary>
public sealed partial class TrustedCA
{
    /// <summary>The bytes of the certificates in PEM format.</summary>
    [JsonConverter(typeof(PemBytesConverter))]
    public ReadOnlyMemory<byte>? InlineBytes { get; set; }
}

/// <summary>The agent returns these bytes in base64, but it stores the text of a request without decoding it.</summary>
internal sealed class PemBytesConverter : JsonConverter<ReadOnlyMemory<byte>?>
{
    public override ReadOnlyMemory<byte>? Read(
        ref Utf8JsonReader reader,
        Type typeToConvert,
        JsonSerializerOptions options
    ) => reader.TryGetBytesFromBase64(out var bytes) ? bytes : Encoding.UTF8.GetBytes(reader.GetString() ?? "");

    public override void Write(Utf8JsonWriter writer, ReadOnlyMemory<byte>? value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.GetValueOrDefault().Span);
}
