using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Praetor.Foundation.Wire;
using Praetor.Model.Json;

namespace Praetor.Acl.Jwt;

/// <summary>
/// A JSON value from a caller or an identity provider, of which any member may be missing or have another type.
/// </summary>
/// <param name="Value">An untyped value, as <see cref="GoJson.DecodeDynamic"/> gives it; null if it is missing.</param>
public readonly record struct ForeignJson(object? Value)
{
    /// <summary>Empty unless the value is a string.</summary>
    public string Text => Value as string ?? "";

    /// <summary>Empty unless this is an object.</summary>
    public IReadOnlyDictionary<string, object?> Members =>
        Value as IReadOnlyDictionary<string, object?> ?? WireMap<object?>.Empty;

    /// <summary>
    /// The elements of an array. A single value counts as an array of one, as in the claim <c>aud</c>.
    /// </summary>
    public IReadOnlyList<ForeignJson> Items =>
        Value switch
        {
            null => [],
            IReadOnlyList<object?> list => [.. list.Select(static item => new ForeignJson(item))],
            _ => [this],
        };

    public ForeignJson this[string name] => new(Members.GetValueOrDefault(name));

    /// <exception cref="AuthMethodException">The bytes are not one JSON object.</exception>
    public static ForeignJson Read(ReadOnlySpan<byte> bytes)
    {
        try
        {
            GoJsonGrammar.CheckDocument(bytes);
            return GoJson.DecodeDynamic(bytes) is IReadOnlyDictionary<string, object?> members
                ? new ForeignJson(members)
                : throw new AuthMethodException("expected a JSON object");
        }
        catch (JsonFormatException malformed)
        {
            throw new AuthMethodException(malformed.Message);
        }
    }

    public string ToJson()
    {
        var bytes = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(bytes, GoJson.Compact);
        JsonWrite.Dynamic(json, Value);
        json.Flush();
        return Encoding.UTF8.GetString(bytes.WrittenSpan);
    }

    /// <summary>The value at a JSON pointer (RFC 6901).</summary>
    public ForeignJson At(string path) =>
        path.Split('/').Skip(1).Aggregate(this, static (value, step) => value.Step(step));

    private ForeignJson Step(string step) =>
        Value is IReadOnlyList<object?> list
        && int.TryParse(step, NumberStyles.None, CultureInfo.InvariantCulture, out var index)
            ? new ForeignJson(list.ElementAtOrDefault(index))
            : this[step.Replace("~1", "/", StringComparison.Ordinal).Replace("~0", "~", StringComparison.Ordinal)];
}
