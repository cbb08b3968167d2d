using System.Buffers;
using System.Collections;
using System.Text.Json;
using Praetor.Foundation.Text;
using Praetor.Model.Json;

namespace Praetor.Configuration.Report;

/// <summary>
/// Writes the values of <see cref="DebugConfig"/> and hides secrets. As in Consul, a string is hidden, even if empty,
/// when its name contains <c>key</c>, <c>token</c> or <c>secret</c>. The same applies to <c>password</c>, and to
/// undeclared names in maps and definitions. Unlike Consul, it also hides the <see cref="UrlSecrets"/> in all other
/// strings.
/// </summary>
internal static class DebugJson
{
    public const string Hidden = "hidden";

    public static bool IsSecret(string name) =>
        name is not ("IntroTokenFile" or "TokenLocality")
        && (Has(name, "key") || Has(name, "token") || Has(name, "secret") || Has(name, "password"));

    /// <summary>What a record writes as JSON, as a value for <see cref="Write"/>.</summary>
    public static object? BuildTree(Action<Utf8JsonWriter> write)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer, GoJson.Compact))
        {
            write(json);
        }

        return GoJson.DecodeDynamic(buffer.WrittenSpan);
    }

    /// <param name="json">The output.</param>
    /// <param name="value">A map, a list, a boolean, a number or null. Anything else is written as its text.</param>
    /// <param name="hides">Whether to hide all strings in the value.</param>
    public static void Write(Utf8JsonWriter json, object? value, bool hides)
    {
        switch (value)
        {
            case string text:
                json.WriteStringValue(hides ? Hidden : UrlSecrets.Replace(text, Hidden));
                break;
            case IReadOnlyDictionary<string, object?> map:
                WriteMap(json, map, hides);
                break;
            case IReadOnlyDictionary<string, string> texts:
                WriteMap(json, texts.Select(static it => KeyValuePair.Create(it.Key, (object?)it.Value)), hides);
                break;
            case IEnumerable list:
                JsonWrite.List(json, [.. list.Cast<object?>()], (to, item) => Write(to, item, hides));
                break;
            case null or bool or int or long or ulong or double:
                JsonWrite.Dynamic(json, value);
                break;
            case GoDuration:
                json.WriteStringValue(value.ToString());
                break;
            default:
                Write(json, value.ToString(), hides);
                break;
        }
    }

    private static void WriteMap(Utf8JsonWriter json, IEnumerable<KeyValuePair<string, object?>> map, bool hides)
    {
        json.WriteStartObject();
        foreach (var (name, value) in map)
        {
            json.WritePropertyName(name);
            // Unlike Consul, also hide the requests of checks and watches, because they often contain credentials.
            Write(
                json,
                value,
                hides
                    || name.Equals("header", StringComparison.OrdinalIgnoreCase)
                    || (name is "Body" && value is string { Length: > 0 })
                    || (IsSecret(name) && value is not IReadOnlyDictionary<string, object?>)
            );
        }

        json.WriteEndObject();
    }

    private static bool Has(string name, string word) => name.Contains(word, StringComparison.OrdinalIgnoreCase);
}
