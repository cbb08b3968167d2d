using System.Reflection;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;

namespace Praetor.Http.Tests.Reference;

/// <summary>
/// Lists the fields of the API's JSON objects. Most objects are records of Praetor.Model, whose documentation comments
/// describe the fields. objects.yaml declares the objects that an endpoint writes without a record.
/// </summary>
internal static partial class JsonObjects
{
    /// <summary>The type that stands for a config entry of any kind.</summary>
    public const string AnyEntry = nameof(ConfigEntry);

    private static readonly Assembly Model = typeof(ConfigEntry).Assembly;
    private static readonly ILookup<string, Type> Records = Model
        .GetExportedTypes()
        .Where(static it => it.IsDefined(typeof(JsonRecordAttribute)) || it.IsDefined(typeof(WireRecordAttribute)))
        .ToLookup(static it => it.Name);
    private static readonly Dictionary<string, Dictionary<string, string>> Declared = RepositoryFiles.ReadYaml<
        Dictionary<string, Dictionary<string, string>>
    >("objects.yaml");
    private static readonly ILookup<string?, XElement> Comments = XDocument
        .Load(Path.ChangeExtension(Model.Location, "xml"), LoadOptions.PreserveWhitespace)
        .Descendants("member")
        .ToLookup(static it => it.Attribute("name")?.Value);

    public static IReadOnlyList<string> All { get; } =
        UsedBy(Operation.All.SelectMany(static it => it.Types).Concat(ConfigEntryKinds.All.Select(GetKindTypeName)));

    public static string GetKindTypeName(string kind) =>
        ConfigEntryKinds.Get(kind).GetType().GenericTypeArguments[0].Name;

    public static bool IsObject(string word) => char.IsUpper(word[0]);

    /// <summary>
    /// Returns the objects that the types contain at any depth, each before the objects in its fields.
    /// </summary>
    public static IReadOnlyList<string> UsedBy(IEnumerable<string> types)
    {
        var found = new List<string>();
        Visit(types);
        return found;

        void Visit(IEnumerable<string> outer)
        {
            foreach (var word in outer.SelectMany(static type => type.Split(' ')))
            {
                if (IsObject(word) && word != AnyEntry && !found.Contains(word))
                {
                    found.Add(word);
                    Visit(ListFields(word).Select(static it => it.Type));
                }
            }
        }
    }

    public static IEnumerable<Field> ListFields(string name)
    {
        if (Declared.TryGetValue(name, out var fields))
        {
            return Field.Parse(fields);
        }

        var record =
            Records[name].SingleOrDefault()
            ?? throw new ArgumentException($"{name} is neither a record nor declared in objects.yaml.");
        return ListFields(record, except: []);
    }

    /// <summary>Follows the same rules as the generator of the JSON codecs (RecordReading.cs).</summary>
    private static IEnumerable<Field> ListFields(Type record, string[] except) =>
        from property in record.GetProperties(BindingFlags.Public | BindingFlags.Instance)
        let json = property.GetCustomAttribute<JsonFieldAttribute>() ?? new()
        where property.CanWrite && !json.Ignore && !except.Contains(property.Name)
        orderby property.DeclaringType != record, property.MetadataToken
        from member in json.Inline ? ListFields(property.PropertyType, json.Except ?? []) : [ToField(property, json)]
        select member;

    private static Field ToField(PropertyInfo property, JsonFieldAttribute json) =>
        new(
            json.Spelling ?? property.GetCustomAttribute<FieldNameAttribute>()?.Name ?? property.Name,
            DescribeType(new NullabilityInfoContext().Create(property), json),
            ReadDescription($"P:{property.DeclaringType}.{property.Name}")
        );

    private static string DescribeType(NullabilityInfo value, JsonFieldAttribute json)
    {
        var type = (Nullable.GetUnderlyingType(value.Type) ?? value.Type).Name switch
        {
            "String" or "ByteString" => "string",
            "Boolean" => "boolean",
            "Int32" => "int32",
            "UInt32" or "Int64" => "int64",
            "UInt64" => "uint64",
            "Single" or "Double" => "number",
            "Byte[]" => "base64",
            "Object" => "any",
            "GoTime" => "timestamp",
            "GoDuration" when json.Duration == DurationForm.Text => "duration",
            "GoDuration" when json.Duration == DurationForm.Number => "nanoseconds",
            "GoDuration" => "duration-or-nanoseconds",
            "IReadOnlyList`1" => $"list of {DescribeType(value.GenericTypeArguments[0], new())}",
            "IReadOnlyDictionary`2" => $"map of {DescribeType(value.GenericTypeArguments[1], new())}",
            var name => name,
        };
        var canBeNull = value.ReadState == NullabilityState.Nullable && !json.OmitEmpty;
        return canBeNull && type != "any" ? $"nullable {type}" : type;
    }

    private static string ReadDescription(string member)
    {
        var comment = Comments[member].SingleOrDefault();
        if (comment?.Element("inheritdoc")?.Attribute("cref") is { } other)
        {
            return ReadDescription(other.Value);
        }

        var parts = (comment?.Element("summary")?.Nodes() ?? []).Select(node =>
            node switch
            {
                XText text => text.Value,
                XElement { Name.LocalName: "c" } code => $"`{code.Value}`",
                _ => throw new FormatException($"Users read the summary of {member}. Move {node} to the remarks."),
            }
        );
        return Whitespace().Replace(string.Concat(parts), " ").Trim();
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Whitespace();
}
