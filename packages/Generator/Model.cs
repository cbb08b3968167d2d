using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Praetor.Packages.Generator;

/// <summary>A class of the client. If a part of it is written by hand, only the missing fields are generated.</summary>
internal sealed class Model(string name, string summary)
{
    // The agent treats an empty value of these fields like an absent one, so they are not nullable in any class.
    public static readonly string[] NeverNull =
    [
        "AccessorId",
        "Address",
        "CheckId",
        "CreateIndex",
        "Id",
        "Meta",
        "ModifyIndex",
        "Name",
        "Node",
        "Output",
        "Port",
        "SecretId",
        "ServiceId",
        "Tags",
    ];

    // Required fields whose descriptions do not say so.
    private static readonly string[] Required =
    [
        "AclAuthMethod.Name",
        "AclAuthMethod.Type",
        "AclPolicy.Name",
        "AclRole.Name",
        "CatalogNode.Node",
        "CheckRegistration.Name",
        "CheckUpdate.Status",
        "Intention.DestinationName",
        "Intention.SourceName",
        "KeyValueEntry.Key",
        "PreparedQuery.Service",
        "ServiceEntry.Node",
        "ServiceEntry.Service",
        "ServiceInstance.Service",
        "ServiceRegistration.Name",
    ];

    private readonly string _ownSource = Repository.ReadHandWrittenPart(name);

    /// <summary>Whether requests contain the class. Its fields are then nullable, and null is not sent.</summary>
    public bool IsSent { get; set; }

    /// <summary>False for an envelope that a method hides from its caller.</summary>
    public bool IsPublic { get; set; }

    /// <summary>Null unless the class is a config entry.</summary>
    public string? Kind { get; init; }

    public OrderedDictionary<string, (string Type, JsonNode Schema)> Fields { get; } = [];

    public bool IsHandWritten(string field)
    {
        var source = _ownSource + (Kind is null ? "" : Repository.ReadHandWrittenPart("ConfigEntry"));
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
            (not null, _) when _ownSource is not "" => "",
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
        var property = Names.GetProperty(name, field);
        code.Gap();
        code.Comment("summary", schema.Text("description"));
        if (property != field)
        {
            code.Line($"[JsonPropertyName(\"{field}\")]");
        }

        var isRequired =
            Required.Contains($"{name}.{field}")
            || (IsSent && schema.Text("description").Contains("field is required.", StringComparison.Ordinal));
        var isNullable = IsSent && !isRequired && !NeverNull.Contains(property) && !IsWord(type);
        var empty = isNullable ? null : ChooseEmptyValue(type);
        var modifiers = isRequired ? "public required" : "public";
        if (IsSent && empty is "default")
        {
            code.Line("[JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]");
        }

        code.Line(
            empty switch
            {
                null when !isRequired => $"public {type}? {property} {{ get; set; }}",
                null or "default" => $"{modifiers} {type} {property} {{ get; set; }}",
                _ => $"{modifiers} {type} {property} {{ get => field ?? {empty}; set; }}",
            }
        );
    }

    private static bool IsWord(string type) => Array.Exists(Words.All, it => it.Name == type);

    /// <summary>What an omitted field of a response means. Objects, times and durations have no such value.</summary>
    private static string? ChooseEmptyValue(string type) =>
        type.Split('<')[0] switch
        {
            "string" => "\"\"",
            "IReadOnlyList" => "[]",
            "IReadOnlyDictionary" => $"{type[1..]}.Empty",
            "bool" or "int" or "long" or "ulong" or "double" or "ReadOnlyMemory" => "default",
            _ => IsWord(type) ? "default" : null,
        };
}
