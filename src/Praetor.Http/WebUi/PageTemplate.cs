using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Templates;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Http.WebUi;

/// <summary>
/// Renders the page of an external web UI as a Go template with the agent's settings, as Consul does for its own web
/// UI.
/// </summary>
internal static class PageTemplate
{
    // A page fills in a few settings, and each request for it executes it: these steps take some milliseconds.
    private static readonly TemplateOptions Options = new() { StepsMax = 100_000 };

    // The default encoder escapes angle brackets, so no value can end a script element.
    private static readonly FunctionSet Functions = new FunctionSet().Add(
        "jsonEncode",
        static (object? value) => ToJson(value)?.ToJsonString() ?? "null"
    );

    /// <summary>
    /// Returns null if the text is not a Go template. Other web UIs use double braces for their own purposes.
    /// </summary>
    public static string? Render(string text, JsonNode values)
    {
        try
        {
            return text.Contains("{{", StringComparison.Ordinal)
                ? Template.Parse(text, Functions, Options).Execute(ToTemplateValue(values), CancellationToken.None)
                : null;
        }
        catch (TemplateException)
        {
            // The page is served as it is.
            return null;
        }
    }

    private static object? ToTemplateValue(JsonNode? node) =>
        node switch
        {
            JsonObject members => new GoMap(
                GoType.AnyMap,
                members.Select(static it => ((object)it.Key, ToTemplateValue(it.Value)))
            ),
            JsonArray items => new GoList(GoType.AnyList, [.. items.Select(ToTemplateValue)]),
            _ => node?.GetValueKind() switch
            {
                JsonValueKind.String => node.GetValue<string>(),
                JsonValueKind.Number => node.GetValue<double>(),
                JsonValueKind.True or JsonValueKind.False => node.GetValue<bool>(),
                _ => null,
            },
        };

    private static JsonNode? ToJson(object? value) =>
        value switch
        {
            GoMap map => new JsonObject(
                map.Entries.Select(static it => KeyValuePair.Create($"{it.Key}", ToJson(it.Value)))
            ),
            GoList list => new JsonArray([.. list.Items.Select(ToJson)]),
            string text => text,
            double number => number,
            bool truth => truth,
            _ => (long?)GoValues.ToInteger(value),
        };
}
