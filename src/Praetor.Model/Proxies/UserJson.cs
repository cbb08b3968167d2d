using System.Text.Json;
using System.Text.Json.Nodes;

namespace Praetor.Model.Proxies;

/// <summary>
/// JSON that a user wrote into a text of a proxy's configuration, as nodes that can be placed in another document.
/// </summary>
public static class UserJson
{
    // Envoy refuses a repeated member too.
    private static readonly JsonDocumentOptions Options = new() { AllowDuplicateProperties = false };

    /// <exception cref="JsonException">The text is not exactly one object.</exception>
    public static JsonObject ObjectOf(string json) =>
        ObjectsOf(json) is [var only] ? only : throw new JsonException("expected one JSON object");

    /// <summary>Objects with commas between them, as in a list without its brackets; none for an empty text.</summary>
    /// <exception cref="JsonException">The text is something else.</exception>
    public static List<JsonObject> ObjectsOf(string json)
    {
        try
        {
            // Not null: the text begins with a bracket.
            var items = JsonNode.Parse($"[{json}]", documentOptions: Options)!.AsArray();

            // Texts are decoded only when they are used, and half of a surrogate pair would fail then.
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
