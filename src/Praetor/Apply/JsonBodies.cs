using System.Buffers;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Cli.Running;
using Praetor.Foundation.Wire;
using Praetor.Model.Json;

namespace Praetor.Apply;

/// <summary>Converts between records, files and the normalized bodies that are compared.</summary>
internal static class JsonBodies
{
    // People read these files, so "<hidden>" must not be escaped.
    private static readonly JsonWriterOptions ForFiles = GoJson.Pretty with
    {
        IndentSize = 2,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Whether the user chooses the keys of this field's map, so that even an empty value has a meaning.</summary>
    public static bool IsFreeForm(string field) =>
        field is "Config" or "Meta" or "NodeMeta" or "ServiceMeta" or "Header" or "Arguments" or "Add" or "Set";

    /// <summary>Encodes a record without its ID, hash and indexes, and without the fields that have their zero value.</summary>
    public static JsonObject FromRecord<T>(T record)
        where T : IJsonRecord<T>
    {
        var body = Parse(GoJson.Encode(record, GoJson.Compact)).AsObject();
        body.Remove("ID");
        body.Remove("Hash");
        RemoveFields(body, static (name, value) => name is "CreateIndex" or "ModifyIndex" || IsZero(value));
        return body;
    }

    /// <summary>Decodes part of a response. A field of a newer Consul is an error only if it is set.</summary>
    public static T ToRecord<T>(JsonNode response)
        where T : IJsonRecord<T>
    {
        var copy = response.DeepClone();
        RemoveFields(copy, static (_, value) => IsZero(value));
        return GoJson.Decode<T>(Encode(copy));
    }

    public static T ReadFile<T>(string text)
        where T : IJsonRecord<T> => GoJson.Decode<T>(ToObjectBytes(text));

    public static byte[] ToObjectBytes(string text) =>
        text.AsSpan().TrimStart().StartsWith('{')
            ? JsonDocuments.ToSingleObject(text)
            : throw new JsonFormatException("the file must contain one JSON object");

    public static JsonNode Parse(byte[] json) =>
        JsonNode.Parse(json, documentOptions: GoJson.Stored with { AllowDuplicateProperties = false })
        ?? new JsonArray();

    public static byte[] Encode(JsonNode body) => Encode(writer => body.WriteTo(writer), GoJson.Compact);

    public static string Format(JsonNode body) =>
        Encoding.UTF8.GetString(Encode(writer => body.WriteTo(writer), ForFiles)) + "\n";

    public static byte[] Encode(Action<Utf8JsonWriter> write, JsonWriterOptions options)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer, options))
        {
            write(writer);
        }

        return buffer.WrittenSpan.ToArray();
    }

    /// <summary>Empty if the field is missing or is no string.</summary>
    public static string GetText(this JsonNode? body, string field) =>
        body is JsonObject fields && fields[field] is JsonValue value && value.TryGetValue(out string? text)
            ? text
            : "";

    public static IEnumerable<JsonObject> ListObjects(this JsonNode? list) =>
        (list as JsonArray)?.OfType<JsonObject>() ?? [];

    /// <summary>Removes fields at any depth outside of free-form maps, starting with the innermost fields.</summary>
    public static void RemoveFields(JsonNode? node, Func<string, JsonNode?, bool> isRemoved)
    {
        if (node is JsonArray items)
        {
            foreach (var item in items)
            {
                RemoveFields(item, isRemoved);
            }
        }
        else if (node is JsonObject fields)
        {
            foreach (var (name, value) in fields.ToList())
            {
                RemoveFields(IsFreeForm(name) ? null : value, isRemoved);
                if (isRemoved(name, value))
                {
                    fields.Remove(name);
                }
            }
        }
    }

    private static bool IsZero(JsonNode? value) =>
        value switch
        {
            null or JsonArray { Count: 0 } or JsonObject { Count: 0 } => true,
            JsonValue scalar => scalar.GetValueKind() switch
            {
                JsonValueKind.String => scalar.GetValue<string>().Length == 0,
                JsonValueKind.Number => scalar.GetValue<double>() == 0,
                var kind => kind == JsonValueKind.False,
            },
            _ => false,
        };
}
