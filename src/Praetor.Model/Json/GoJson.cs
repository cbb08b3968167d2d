using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Json;

/// <summary>Writes the same bytes as Go's encoding/json, and reads JSON with Go's rules and errors.</summary>
/// <remarks>https://pkg.go.dev/encoding/json</remarks>
public static class GoJson
{
    /// <summary>Escapes what Go escapes.</summary>
    public static readonly JavaScriptEncoder Encoder = GoJsonEncoder.Shared;

    /// <summary>Writes no whitespace. This is the default for responses.</summary>
    public static readonly JsonWriterOptions Compact = new()
    {
        Encoder = Encoder,
        MaxDepth = MsgPackReader.StoredDepthMax,
        // The codecs are generated and tested; checking every token again would only cost time.
        SkipValidation = true,
    };

    /// <summary>Indents by four spaces, for <c>?pretty</c>. Such a response also ends with a line feed.</summary>
    public static readonly JsonWriterOptions Pretty = Compact with { Indented = true, IndentSize = 4, NewLine = "\n" };

    /// <summary>For parsing the JSON of a stored record, which may nest deeper than a client's body.</summary>
    public static readonly JsonDocumentOptions Stored = new() { MaxDepth = MsgPackReader.StoredDepthMax };

    private static readonly JsonReaderOptions Reading = new() { MaxDepth = GoJsonGrammar.MaxDepth };

    /// <summary>Encodes a record as UTF-8 JSON, in the form that Go writes.</summary>
    /// <param name="record">What to write.</param>
    /// <param name="options"><see cref="Compact"/> or <see cref="Pretty"/>.</param>
    public static byte[] Encode<T>(T record, JsonWriterOptions options)
        where T : IJsonRecord<T> => Encode(options, writer => record.WriteJson(writer));

    /// <summary>Encodes a list of records. A null list becomes <c>null</c>.</summary>
    /// <param name="records">What to write.</param>
    /// <param name="options"><see cref="Compact"/> or <see cref="Pretty"/>.</param>
    public static byte[] EncodeList<T>(IReadOnlyList<T>? records, JsonWriterOptions options)
        where T : IJsonRecord<T> =>
        Encode(options, writer => JsonWrite.List(writer, records, static (w, record) => record.WriteJson(w)));

    /// <summary>
    /// Decodes a record from a request body. Anything after the first value is ignored, as in Consul.
    /// </summary>
    /// <param name="body">The whole body; the caller has limited its length.</param>
    /// <param name="defaults">
    /// The values for fields that the body omits or sets to null. The default is an empty record.
    /// </param>
    /// <exception cref="JsonFormatException">
    /// The body is not such a record. The message is Go's, and is meant for the client.
    /// </exception>
    public static T Decode<T>(ReadOnlySpan<byte> body, T? defaults = default)
        where T : IJsonRecord<T>
    {
        var reader = new Utf8JsonReader(GoJsonGrammar.FirstValue(body), Reading);
        reader.Read();
        return T.ReadJson(ref reader, defaults);
    }

    /// <summary>Decodes a list from a request body. Returns null for <c>null</c>.</summary>
    /// <param name="body">The whole body; the caller has bounded it.</param>
    /// <param name="goType">Go's name of the list's type, for errors: <c>api.TxnOps</c>.</param>
    /// <exception cref="JsonFormatException">
    /// The body is not such a list. The message is Go's, and is meant for the client.
    /// </exception>
    public static IReadOnlyList<T>? DecodeList<T>(ReadOnlySpan<byte> body, string goType)
        where T : IJsonRecord<T>
    {
        var reader = new Utf8JsonReader(GoJsonGrammar.FirstValue(body), Reading);
        reader.Read();
        return JsonRead.List(ref reader, goType, JsonRead.Record<T>);
    }

    /// <summary>Decodes a body that is not a record, such as a map of lists, with the given reader.</summary>
    /// <param name="body">The whole body; the caller has bounded it.</param>
    /// <param name="read">Reads the value at the reader's current token.</param>
    /// <exception cref="JsonFormatException">
    /// The body is not valid JSON, or the reader rejects it. The message is Go's.
    /// </exception>
    public static T DecodeWith<T>(ReadOnlySpan<byte> body, JsonReadValue<T> read)
    {
        var reader = new Utf8JsonReader(GoJsonGrammar.FirstValue(body), Reading);
        reader.Read();
        return read(ref reader);
    }

    /// <summary>Decodes a free-form value from a request body.</summary>
    /// <param name="body">The whole body; the caller has bounded it.</param>
    /// <exception cref="JsonFormatException">The body is not valid JSON. The message is Go's.</exception>
    public static object? DecodeDynamic(ReadOnlySpan<byte> body)
    {
        var reader = new Utf8JsonReader(GoJsonGrammar.FirstValue(body), Reading);
        reader.Read();
        return JsonRead.Dynamic(ref reader);
    }

    private static byte[] Encode(JsonWriterOptions options, Action<Utf8JsonWriter> write)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer, options))
        {
            write(writer);
        }

        return buffer.WrittenSpan.ToArray();
    }
}
