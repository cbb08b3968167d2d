using System.Text.Json;
using System.Text.Json.Nodes;

namespace Praetor.Model.Proxies;

/// <summary>
/// Parses the JSON in a string of a proxy's configuration into nodes that can be inserted into another document.
/// </summary>
public static class UserJson
{
    // Envoy also rejects duplicate members.
    private static readonly JsonDocumentOptions Options = new() { AllowDuplicateProperties = false };

    /// <exception cref="JsonException">The text is not exactly one object.</exception>
    public static JsonObject ParseObject(string json) =>
        ParseObjects(json) is [var only] ? only : throw new JsonException("expected one JSON object");

    /// <summary>
    /// Parses comma-separated objects without enclosing brackets. An empty string gives an empty list.
    /// </summary>
    /// <exception cref="JsonException">The text is not such a list.</exception>
    public static List<JsonObject> ParseObjects(string json)
    {
        try
        {
            // Not null: the text begins with a bracket.
            var items = JsonNode.Parse($"[{json}]", documentOptions: Options)!.AsArray();

            // Strings are decoded lazily. Decode them now, so that an unpaired surrogate does not fail later.
            _ = items.ToJsonString();
            List<JsonObject> objects =
            [
                .. items.Select(static it => it as JsonObject ?? throw new JsonException("expected JSON objects")),
            ];

            // A node has at most one parent.
            items.Clear();
            return objects;
        }
        catch (Exception invalid) when (invalid is InvalidOperationException or ArgumentException)
        {
            throw new JsonException(invalid.Message, invalid);
        }
    }
}
