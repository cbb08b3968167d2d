using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Praetor.Http.Consoles;

/// <summary>
/// The part of Go's templates (https://pkg.go.dev/text/template) that a page needs to show settings: <c>{{.A.B}}</c>,
/// <c>{{jsonEncode .}}</c>, and <c>if</c> and <c>range</c> with <c>else</c>.
/// </summary>
internal sealed partial class PageTemplate
{
    // Blocks are rendered by recursion; pages nest two or three.
    private const int DepthMax = 16;

    // Texts at even places, actions at odd ones.
    private readonly string[] _parts;
    private int _next;

    private PageTemplate(string text) => _parts = Action().Split(text);

    /// <summary>Null if the text is no such template: pages of other consoles use double braces for their own purposes.</summary>
    public static string? Render(string text, JsonNode values)
    {
        var template = new PageTemplate(text);
        var output = new StringBuilder();
        return template._parts.Length > 1 && template.RenderParts(values, output, 0) == Stop.EndOfText
            ? output.ToString()
            : null;
    }

    /// <summary>Renders up to the end of the block. Without an output the parts are only skipped.</summary>
    private Stop RenderParts(JsonNode? dot, StringBuilder? output, int depth)
    {
        while (depth <= DepthMax)
        {
            var text = _parts[_next++];
            output?.Append(text);
            if (_next == _parts.Length)
            {
                return Stop.EndOfText;
            }

            switch (_parts[_next++].Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
            {
                case ["end"]:
                    return Stop.End;
                case ["else"]:
                    return Stop.Else;
                case [['.', ..] field]:
                    output?.Append(Find(dot, field));
                    break;
                case ["jsonEncode", ['.', ..] field]:
                    // The default encoder escapes angle brackets, so no value can end a script element.
                    output?.Append(Find(dot, field)?.ToJsonString() ?? "null");
                    break;
                case [("if" or "range") and var keyword, ['.', ..] field]:
                    if (RenderBlock(Repetitions(keyword, Find(dot, field), dot), dot, output, depth + 1) != Stop.End)
                    {
                        return Stop.Invalid;
                    }

                    break;
                default:
                    return Stop.Invalid;
            }
        }

        return Stop.Invalid;
    }

    private Stop RenderBlock(JsonNode?[] repetitions, JsonNode? dot, StringBuilder? output, int depth)
    {
        var start = _next;
        var stop = Stop.Invalid;
        foreach (var value in repetitions.DefaultIfEmpty())
        {
            _next = start;
            stop = RenderParts(value, repetitions is [] ? null : output, depth);
        }

        return stop == Stop.Else ? RenderParts(dot, repetitions is [] ? output : null, depth) : stop;
    }

    /// <summary>The value of the dot for each time that a block is rendered.</summary>
    private static JsonNode?[] Repetitions(string keyword, JsonNode? value, JsonNode? dot) =>
        keyword == "range" ? [.. value as JsonArray ?? []]
        : value?.ToJsonString() is null or "false" or "0" or "\"\"" or "[]" or "{}" ? []
        : [dot];

    private static JsonNode? Find(JsonNode? dot, string field) =>
        field
            .Split('.', StringSplitOptions.RemoveEmptyEntries)
            .Aggregate(dot, static (node, name) => (node as JsonObject)?[name]);

    [GeneratedRegex(@"\{\{-?([^{}]*?)-?\}\}")]
    private static partial Regex Action();

    private enum Stop
    {
        Invalid,
        Else,
        End,
        EndOfText,
    }
}
