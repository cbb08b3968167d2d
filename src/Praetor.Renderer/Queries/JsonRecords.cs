using System.Runtime.InteropServices;
using System.Text.Json;
using Praetor.Foundation.Text;
using Praetor.RestClient;
using Praetor.Templates;
using Praetor.Templates.Library;
using Praetor.Templates.Values;

namespace Praetor.Renderer.Queries;

/// <summary>
/// Converts JSON responses to template values, guided by their Go types. A missing member becomes the zero value.
/// </summary>
internal static class JsonRecords
{
    /// <summary>A list of strings that is sorted and never nil.</summary>
    public static readonly GoType Tags = GoType.StringList.Named("dependency.ServiceTags");

    /// <summary>A duration as Go's text, which is <c>0s</c> where there is none.</summary>
    public static readonly GoType Duration = GoType.String.Named("api.ReadableDuration");

    /// <summary>A time, or a nil pointer where there is none.</summary>
    public static readonly GoType OptionalTime = Struct("*time.Time");

    public static readonly GoType StringMap = GoType.CreateMap(GoType.String, GoType.String);

    /// <summary>The order of Go's strings, by bytes.</summary>
    public static readonly IComparer<string> ByteOrder = Comparer<string>.Create(GoString.Compare);

    // Instances repeat their node's names, addresses, metadata and checks. This cache of at most 2 MiB keeps the latest
    // value for each hash of a short JSON text, so that equal texts share a value. Slots are replaced atomically, so it
    // is thread-safe.
    private const int SharedBytesMax = 512;
    private static readonly SharedValue?[] Shared = new SharedValue?[4096];

    /// <summary>The type of a struct with these fields.</summary>
    public static GoType Struct(string name, params (string Name, GoType Type)[] fields) =>
        new(name, name.StartsWith('*') ? GoKind.Pointer : GoKind.Struct)
        {
            Fields = [.. fields.Select(static it => new GoField(it.Name, it.Type))],
        };

    /// <summary>Fields of one type, whose names are separated by spaces.</summary>
    public static IEnumerable<(string, GoType)> Fields(GoType type, string names) =>
        names.Split(' ').Select(name => (name, type));

    /// <summary>Fields that are strings, whose names are separated by spaces.</summary>
    public static IEnumerable<(string, GoType)> Strings(string names) => Fields(GoType.String, names);

    /// <summary>Reads a body; an empty one counts as null.</summary>
    /// <exception cref="ApiException">The body is not JSON, or has an unexpected shape.</exception>
    public static T Parse<T>(byte[] body, Func<JsonElement, T> read)
    {
        try
        {
            using var document = body.Length == 0 ? null : JsonDocument.Parse(body);
            return read(document?.RootElement ?? default);
        }
        catch (Exception wrong)
            when (wrong is JsonException or InvalidOperationException or FormatException or TemplateException)
        {
            throw new ApiException($"the response cannot be decoded: {wrong.Message}", wrong);
        }
    }

    /// <summary>The member of an object; undefined if there is none.</summary>
    public static JsonElement At(this JsonElement json, string name) =>
        json.ValueKind == JsonValueKind.Object && json.TryGetProperty(name, out var member) ? member : default;

    public static bool IsAbsent(this JsonElement json) =>
        json.ValueKind is JsonValueKind.Undefined or JsonValueKind.Null;

    /// <summary>The string; empty if it is absent.</summary>
    public static string Text(this JsonElement json) => json.IsAbsent() ? "" : json.GetString() ?? "";

    /// <summary>The elements of an array; none if it is absent.</summary>
    public static IEnumerable<JsonElement> Items(this JsonElement json) => json.IsAbsent() ? [] : json.EnumerateArray();

    /// <summary>The members of an object; none if it is absent.</summary>
    public static IEnumerable<JsonProperty> Members(this JsonElement json) =>
        json.IsAbsent() ? [] : json.EnumerateObject();

    /// <summary>The value of a field that the struct's type has.</summary>
    public static T Field<T>(this GoStruct record, string name) =>
        record.TryGet(name, out var value) && value is T typed
            ? typed
            : throw new InvalidOperationException($"{record.Type} has no field {name}");

    /// <summary>
    /// Creates a struct from the JSON members with the same names as its fields. The given values override them.
    /// </summary>
    /// <param name="given">A value, or the <see cref="JsonElement"/> to read it from.</param>
    public static GoStruct Record(
        GoType type,
        JsonElement json,
        params ReadOnlySpan<(string Field, object? Value)> given
    )
    {
        var values = new object?[type.Fields.Count];
        for (var at = 0; at < values.Length; at++)
        {
            var (name, fieldType) = type.Fields[at];
            var found = 0;
            while (found < given.Length && given[found].Field != name)
            {
                found++;
            }

            values[at] =
                found == given.Length ? Read(fieldType, json.At(name))
                : given[found].Value is JsonElement member ? Read(fieldType, member)
                : given[found].Value;
        }

        return new GoStruct(type, values);
    }

    /// <summary>A list that is never nil.</summary>
    public static GoList ToList(GoType listType, IEnumerable<object?> items) => new(listType, items.ToArray());

    /// <summary>A list of the JSON's elements that is never nil.</summary>
    public static GoList ReadList(GoType listType, IEnumerable<JsonElement> items) =>
        ToList(listType, items.Select(item => Read(listType.Element ?? GoType.Any, item)));

    public static object? Read(GoType type, JsonElement json)
    {
        var text = json.IsAbsent() ? [] : JsonMarshal.GetRawUtf8Value(json);
        // Untyped maps are not shared, because they are the only values that template functions can modify.
        if (text.Length > SharedBytesMax || type == GoType.AnyMap)
        {
            return Build(type, json);
        }

        var hash = new HashCode();
        hash.AddBytes(text);
        hash.Add(type);
        var slot = (uint)hash.ToHashCode() % Shared.Length;
        return Shared[slot] is { } known && known.Type == type && text.SequenceEqual(known.Text)
            ? known.Value
            : (Shared[slot] = new SharedValue(type, text.ToArray(), Build(type, json))).Value;
    }

    private static object? Build(GoType type, JsonElement json) =>
        type.Kind switch
        {
            _ when type == Tags => ToList(Tags, json.Items().Select(Text).Order(ByteOrder)),
            _ when type == Duration => new GoNamed(Duration, json.IsAbsent() ? "0s" : json.ToString()),
            _ when type == TimeValues.TimeType => TimeValues.From(json.IsAbsent() ? default : json.GetDateTimeOffset()),
            GoKind.Struct => Record(type, json),
            _ when json.IsAbsent() => type.Zero,
            _ when type == OptionalTime => Build(TimeValues.TimeType, json),
            GoKind.Pointer => Record(type, json),
            GoKind.List => ReadList(type, json.Items()),
            GoKind.Map when type == GoType.AnyMap => JsonValues.Parse(
                JsonMarshal.GetRawUtf8Value(json),
                keepsNumbers: true
            ),
            GoKind.Map => new GoMap(
                type,
                json.Members().Select(it => ((object)it.Name, Read(type.Element ?? GoType.Any, it.Value)))
            ),
            GoKind.Bool => json.GetBoolean(),
            GoKind.Unsigned => json.GetUInt64(),
            GoKind.Signed => type == GoType.Int ? (object)(nint)json.GetInt64() : json.GetInt64(),
            _ => json.Text(),
        };

    private sealed record SharedValue(GoType Type, byte[] Text, object? Value);
}
