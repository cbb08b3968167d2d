using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Praetor.XdsReplay;

/// <summary>An agent has not done what the recording says.</summary>
public sealed class ReplayException(string message) : Exception(message);

/// <summary>
/// Compares decoded values, apart from the intended differences that a file lists by scenario and place.
/// </summary>
internal sealed class Differences(string file)
{
    /// <summary>Stands for a value that differed between two recordings, such as a key.</summary>
    public const string Volatile = "*volatile*";

    private readonly (Regex Scenario, Regex Place)[] _rows =
    [
        .. from line in File.ReadLines(file)
        where line.Length > 0 && !line.StartsWith('#')
        let columns = line.Split('\t')
        select (ToPattern(columns[0]), ToPattern(columns[1])),
    ];

    /// <summary>A star stands for any text.</summary>
    public static Regex ToPattern(string text) =>
        new($"^{Regex.Escape(text).Replace(@"\*", ".*", StringComparison.Ordinal)}$");

    public bool Covers(string scenario, string place) =>
        Array.Exists(_rows, row => row.Scenario.IsMatch(scenario) && row.Place.IsMatch(place));

    /// <summary>A line for each place at which the two differ.</summary>
    public IEnumerable<string> Between(string scenario, string place, JsonNode? recorded, JsonNode? sent) =>
        (recorded, sent) switch
        {
            _ when JsonNode.DeepEquals(recorded, sent) || Covers(scenario, place) => [],
            (null, _) when Covers(scenario, $"{place} added") => [],
            (JsonValue mark, _) when mark.GetValueKind() == JsonValueKind.String && mark.ToString() == Volatile => [],
            (JsonObject one, JsonObject other) => one.Concat(other)
                .Select(static it => it.Key)
                .Distinct()
                .SelectMany(key => Between(scenario, $"{place}/{key}", one[key], other[key])),
            (JsonArray one, JsonArray other) when one.Count == other.Count => one.SelectMany(
                (item, at) => Between(scenario, $"{place}/{at}", item, other[at])
            ),
            _ => [$"{place}: recorded {Shown(recorded)}, sent {Shown(sent)}"],
        };

    private static string Shown(JsonNode? value) => string.Concat((value?.ToJsonString() ?? "nothing").Take(600));
}
