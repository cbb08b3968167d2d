using System.Collections;
using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Praetor.Foundation.Text;

namespace Praetor.Logging;

/// <summary>
/// Formats the values of a log entry. The template <c>Request finished: from={Source}</c> has the sentence
/// <c>Request finished</c> and the field <c>from</c>. In JSON, a value within the sentence stays there, and is also a
/// field under the name of its placeholder.
/// </summary>
/// <remarks>
/// Clients choose many values. This class quotes and escapes them, so that no value can forge a field. Callers pass
/// values as they are.
/// </remarks>
/// <param name="message">The text of an entry that has no template.</param>
/// <param name="properties">The values by the names of their placeholders, and the template.</param>
internal sealed partial class LogFields(string message, IReadOnlyList<KeyValuePair<string, object?>> properties)
{
    private const string PlaceholderPattern = @"\{(?<name>\w+)(?::(?<format>[^}]*))?\}";

    private string? Template => Find("{OriginalFormat}") as string;

    /// <summary>Quotes a field's value if a <c>key=value</c> parser would not read it as one word.</summary>
    public static string Quoted(string value) =>
        value.Length == 0 || value.Any(static it => it is <= ' ' or '"' or '\'' or '\\' or > '~')
            ? GoQuote.QuoteWhole(value)
            : value;

    /// <summary>The sentence and the fields as one line of text.</summary>
    public string Text() => Template is { } template ? PairOrPlaceholder.Replace(template, Format) : message;

    /// <summary>Returns the message without its fields, and the fields as integers, booleans and strings.</summary>
    public (string Sentence, SortedList<string, object?> Values) Split()
    {
        var values = new SortedList<string, object?>(StringComparer.Ordinal);
        return (Template is { } template ? PairOrPlaceholder.Replace(template, Take) : message, values);

        string Take(Match match)
        {
            if (!match.Groups["key"].Success)
            {
                values.TryAdd(JsonNamingPolicy.SnakeCaseLower.ConvertName(match.Groups["name"].Value), GetValue(match));
                return GetText(match);
            }

            var value = match.Groups["value"].Value;
            var first = Placeholder.Match(value);
            values[match.Groups["key"].Value] =
                first.Value == value ? GetValue(first) : Placeholder.Replace(value, GetText);
            return "";
        }
    }

    private string Format(Match match)
    {
        if (match.Groups["key"].Success)
        {
            return match.Groups["lead"].Value + Quoted(Placeholder.Replace(match.Groups["value"].Value, GetText));
        }

        // Within the sentence, a value is quoted only if it looks like a field, or if it has an unbalanced quotation
        // mark that could hide the following fields.
        var text = GetText(match);
        return CouldForgeField.IsMatch(text) || text.Count(static it => it == '"') % 2 == 1 ? Quoted(text) : text;
    }

    private object GetValue(Match placeholder) =>
        Find(placeholder.Groups["name"].Value) is (bool or int or long or ulong) and var plain
            ? plain
            : GetText(placeholder);

    private string GetText(Match placeholder) =>
        Find(placeholder.Groups["name"].Value) switch
        {
            IFormattable value => value.ToString(placeholder.Groups["format"].Value, CultureInfo.InvariantCulture),
            IEnumerable list and not string => string.Join(", ", list.Cast<object>()),
            var other => other?.ToString() ?? "",
        };

    private object? Find(string name) =>
        properties.FirstOrDefault(it => it.Key.Equals(name, StringComparison.OrdinalIgnoreCase)).Value;

    [GeneratedRegex(
        $$"""(?<lead>:? (?<key>\w+)=)(?:"(?<value>[^"]+)"|(?<value>\{[^}]+\}\w*))|{{PlaceholderPattern}}""",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex PairOrPlaceholder { get; }

    [GeneratedRegex(PlaceholderPattern, RegexOptions.CultureInvariant)]
    private static partial Regex Placeholder { get; }

    [GeneratedRegex(@"\w=|\\""", RegexOptions.CultureInvariant)]
    private static partial Regex CouldForgeField { get; }
}
