using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Model.ConfigEntries;

namespace Praetor.Apply;

/// <summary>The format of <c>prune.txt</c>: a path on each line, which may be quoted as a JSON string.</summary>
internal static class PruneList
{
    public const string FileName = "prune.txt";

    public static string FormatLine(ManagedObject item) =>
        item.Path.Any(static it => it == '*' || char.IsControl(it)) || char.IsWhiteSpace(item.Path[^1])
            ? JsonBodies.Format(JsonValue.Create(item.Path)).TrimEnd()
            : item.Path;

    /// <summary>Returns the named objects. Their <see cref="ManagedObject.File"/> has the line number.</summary>
    public static IEnumerable<ManagedObject> Parse(string text, Problems problems)
    {
        foreach (var (index, line) in text.Split('\n', StringSplitOptions.TrimEntries).Index())
        {
            if (line is "" or ['#', ..])
            {
                continue;
            }

            var place = $"{FileName}:{index + 1}";
            var item = ObjectType.ParsePath(line.StartsWith('"') ? Unquote(line) : line);
            if (Validate(line, item) is { } fault)
            {
                problems.AddError(place, fault);
            }
            else if (item is not null)
            {
                yield return item with
                {
                    File = place,
                };
            }
        }
    }

    private static string? Validate(string line, ManagedObject? item) =>
        item switch
        {
            null or { Name: "" } => "the line does not name an object. Write a path such as config/service-router/web",
            _ when line[0] != '"' && line.Contains('*', StringComparison.Ordinal) =>
                "wildcards are not allowed. If the object's name contains *, put the line in double quotes",
            _ when item.Type == ObjectType.Settings => "a setting cannot be deleted. Turn it off in its file",
            _ when item.Type == ObjectType.Config
                    && !(item.Name.Split('/', 2) is [var kind, not ""] && ConfigEntryKinds.All.Contains(kind)) =>
                "name a config entry as config/KIND/NAME, and not by its file",
            _ => null,
        };

    private static string Unquote(string line)
    {
        try
        {
            return JsonNode.Parse(line)?.GetValue<string>() ?? "";
        }
        catch (Exception invalid) when (invalid is JsonException or InvalidOperationException)
        {
            // The caller reports that the line names no object.
            return "";
        }
    }
}
