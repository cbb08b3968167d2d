using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Praetor.Packages.Generator;

/// <summary>A class of the client. If a part of it is written by hand, only the missing fields are generated.</summary>
internal sealed class Model(string name, string summary)
{
    // Every stored object has these fields, and the agent treats an empty value like an absent one.
    private static readonly string[] NeverNull = ["Id", "AccessorId", "SecretId", "Name", "CreateIndex", "ModifyIndex"];

    private readonly string _ownSource = Repository.HandWrittenPartOf(name);

    /// <summary>Whether requests contain the class. Its fields are then nullable, and null is not sent.</summary>
    public bool IsSent { get; set; }

    /// <summary>False for an envelope that a method hides from its caller.</summary>
    public bool IsPublic { get; set; }

    /// <summary>Null unless the class is a config entry.</summary>
    public string? Kind { get; init; }

    public OrderedDictionary<string, (string Type, JsonNode Schema)> Fields { get; } = [];

    public bool IsHandWritten(string field)
    {
        var source = _ownSource + (Kind is null ? "" : Repository.HandWrittenPartOf("ConfigEntry"));
        return source.Contains($"JsonPropertyName(\"{field}\")", StringComparison.Ordinal)
            || Regex.IsMatch(source, $@"\n    public [^(\n]* {Names.Pascal(field)}(\n| {{| =>)");
    }

    public void Write(Code code)
    {
        code.Gap();
        if (_ownSource is "")
        {
            code.Comment("summary", summary);
        }

        var parent = (Kind, IsSent) switch
        {
            (not null, _) => $"() : ConfigEntry(\"{Kind}\")",
            (_, true) => " : ApiObject",
            _ => "",
        };
        code.Block(
            $"{(IsPublic ? "public" : "internal")} sealed partial class {name}{parent}",
            () =>
            {
                foreach (var (field, (type, schema)) in Fields)
                {
                    WriteField(code, field, type, schema);
                }
            }
        );
    }

    private void WriteField(Code code, string field, string type, JsonNode schema)
    {
        var property = Names.Pascal(field);
        code.Gap();
        code.Comment("summary", schema.Text("description"));
        if (property != field)
        {
            code.Line($"[JsonPropertyName(\"{field}\")]");
        }

        if (IsSent && property is "CreateIndex" or "ModifyIndex")
        {
            code.Line("[JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]");
        }

        var setter = IsSent && !_ownSource.Contains("init;", StringComparison.Ordinal) ? "set" : "init";
        var empty = IsSent && !NeverNull.Contains(property) ? null : EmptyValueOf(type);
        code.Line(
            empty switch
            {
                null => $"public {type}? {property} {{ get; {setter}; }}",
                "default" => $"public {type} {property} {{ get; {setter}; }}",
                _ => $"public {type} {property} {{ get => field ?? {empty}; {setter}; }}",
            }
        );
    }

    /// <summary>What an omitted field of a response means. Objects, times and durations have no such value.</summary>
    private static string? EmptyValueOf(string type) =>
        type.Split('<')[0] switch
        {
            "string" => "\"\"",
            "IReadOnlyList" => "[]",
            "IReadOnlyDictionary" => $"{type[1..]}.Empty",
            "bool" or "int" or "long" or "ulong" or "double" or "ReadOnlyMemory" => "default",
            _ => null,
        };
}
