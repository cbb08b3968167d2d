using System.Text.Json;
using Praetor.Model.Json;

namespace Praetor.RestClient.Requests;

/// <summary>Decodes the responses that are not single records, such as strings, lists and maps.</summary>
internal static class JsonLists
{
    public static string Text(ReadOnlySpan<byte> body) => GoJson.DecodeWith(body, ReadText);

    /// <summary>Decodes a list of strings.</summary>
    public static IReadOnlyList<string> Texts(ReadOnlySpan<byte> body) => GoJson.DecodeWith(body, ReadTexts);

    /// <summary>Decodes a map of string lists, sorted by key.</summary>
    public static IReadOnlyDictionary<string, IReadOnlyList<string>> TextLists(ReadOnlySpan<byte> body) =>
        GoJson.DecodeWith(
            body,
            static (ref Utf8JsonReader reader) => JsonRead.Map(ref reader, "map[string][]string", ReadTexts)
        ) ?? new SortedList<string, IReadOnlyList<string>>();

    /// <summary>Returns the <c>ID</c> member that identifies a newly created object, or an empty string.</summary>
    public static string Id(ReadOnlySpan<byte> body) =>
        GoJson.DecodeDynamic(body) is IReadOnlyDictionary<string, object?> members
        && members.TryGetValue("ID", out var id)
        && id is string text
            ? text
            : "";

    private static IReadOnlyList<string> ReadTexts(ref Utf8JsonReader reader) =>
        JsonRead.List(ref reader, "[]string", ReadText) ?? [];

    private static string ReadText(ref Utf8JsonReader reader) => JsonRead.Text(ref reader, "string");
}
