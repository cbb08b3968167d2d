using System.Text.Json;

namespace Praetor.Platform.AutoJoin;

/// <summary>Reads optional members from a provider's JSON response, whose shape is not guaranteed.</summary>
internal static class JsonAccess
{
    /// <summary>The member at a path; an undefined element if there is none.</summary>
    public static JsonElement At(this JsonElement element, params ReadOnlySpan<string> path)
    {
        foreach (var name in path)
        {
            if (element.ValueKind != JsonValueKind.Object || !element.TryGetProperty(name, out element))
            {
                return default;
            }
        }

        return element;
    }

    /// <summary>The text at a path; empty if there is none.</summary>
    public static string TextAt(this JsonElement element, params ReadOnlySpan<string> path) =>
        element.At(path) is { ValueKind: JsonValueKind.String } text ? text.GetString() ?? "" : "";

    /// <summary>The elements of the array at a path; none if there is none.</summary>
    public static IEnumerable<JsonElement> ItemsAt(this JsonElement element, params ReadOnlySpan<string> path) =>
        element.At(path) is { ValueKind: JsonValueKind.Array } items ? items.EnumerateArray() : [];
}
