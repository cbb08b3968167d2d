using System.Collections;
using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Praetor.Logging;

/// <summary>
/// A log entry as Consul's JSON has it: <c>Request finished: from={Source}</c> is the sentence <c>Request finished</c> and the field
/// <c>from</c>. Log pipelines group by both. A value within the sentence stays there, and is a field under the name of its placeholder too.
/// </summary>
internal sealed partial class LogFields
{
    private readonly IReadOnlyList<KeyValuePair<string, object?>> _properties;

    /// <param name="message">The whole text; the sentence of an entry that has no template.</param>
    /// <param name="properties">The values by the names of their placeholders, and the template.</param>
    public LogFields(string message, IReadOnlyList<KeyValuePair<string, object?>> properties)
    {
        _properties = properties;
        Sentence = Find("{OriginalFormat}") is string template
            ? Placeholder.Replace(Pair.Replace(template, TakePair), TakeInline)
            : message;
    }

    public string Sentence { get; }

    /// <summary>Whole numbers, truth values and texts, by name.</summary>
    public SortedList<string, object?> Values { get; } = new(StringComparer.Ordinal);

    private string TakePair(Match pair)
    {
        var value = pair.Groups["value"].Value;
        var first = Placeholder.Match(value);
        Values[pair.Groups["key"].Value] = first.Value == value ? ValueOf(first) : Placeholder.Replace(value, TextOf);
        return "";
    }

    private string TakeInline(Match placeholder)
    {
        Values.TryAdd(
            JsonNamingPolicy.SnakeCaseLower.ConvertName(placeholder.Groups["name"].Value),
            ValueOf(placeholder)
        );
        return TextOf(placeholder);
    }

    private object ValueOf(Match placeholder) =>
        Find(placeholder.Groups["name"].Value) is (bool or int or long or ulong) and var plain
            ? plain
            : TextOf(placeholder);

    private string TextOf(Match placeholder) =>
        Find(placeholder.Groups["name"].Value) switch
        {
            IFormattable value => value.ToString(placeholder.Groups["format"].Value, CultureInfo.InvariantCulture),
            IEnumerable list and not string => string.Join(", ", list.Cast<object>()),
            var other => other?.ToString() ?? "",
        };

    private object? Find(string name) =>
        _properties.FirstOrDefault(it => it.Key.Equals(name, StringComparison.OrdinalIgnoreCase)).Value;

    [GeneratedRegex(""":? (?<key>\w+)=(?:"(?<value>[^"]+)"|(?<value>\{[^}]+\}\w*))""", RegexOptions.CultureInvariant)]
    private static partial Regex Pair { get; }

    [GeneratedRegex(@"\{(?<name>\w+)(?::(?<format>[^}]*))?\}", RegexOptions.CultureInvariant)]
    private static partial Regex Placeholder { get; }
}
