using System.Text;
using System.Text.Json;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Templates.Functions;
using Praetor.Templates.Library.Formats;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library;

/// <summary>
/// Converts between JSON and the values of templates, as Go's encoding/json does for <c>interface {}</c>.
/// </summary>
public static class JsonValues
{
    private const long ExactFloatMax = 1L << 53;

    /// <summary>Go's <c>json.Number</c>: a string that JSON writes as a number.</summary>
    public static readonly GoType NumberType = GoType.String.Named(
        "json.Number",
        new FunctionSet()
            .Add(new TemplateFunction("String", [], static (_, all) => GetDigits(all[0])))
            .Add(
                new TemplateFunction(
                    "Int64",
                    [],
                    static (_, all) =>
                        Checked("ParseInt", all[0], GoNumber.ParseDecimal(GetDigits(all[0]), out var value), value)
                )
            )
            .Add(
                new TemplateFunction(
                    "Float64",
                    [],
                    static (_, all) =>
                        Checked("ParseFloat", all[0], GoNumber.ParseFloat(GetDigits(all[0]), out var value), value)
                )
            )
    );

    /// <summary>
    /// Objects become <see cref="GoType.AnyMap"/>, arrays <see cref="GoType.AnyList"/>, and numbers <c>float64</c>.
    /// An integer beyond 2^53 stays an integer, because <c>float64</c> would change its digits.
    /// </summary>
    /// <param name="json">One value, in UTF-8.</param>
    /// <param name="keepsNumbers">Whether numbers are of <see cref="NumberType"/> instead.</param>
    /// <exception cref="TemplateException">The text is not valid JSON. The message is the same as in Go.</exception>
    public static object? Parse(ReadOnlySpan<byte> json, bool keepsNumbers = false)
    {
        try
        {
            GoJsonGrammar.CheckDocument(json);
        }
        catch (JsonFormatException failure)
        {
            throw new TemplateException(failure.Message);
        }

        var reader = new Utf8JsonReader(json, new JsonReaderOptions { MaxDepth = GoJsonGrammar.MaxDepth + 1 });
        reader.Read();
        return Read(ref reader, keepsNumbers);
    }

    /// <summary>The JSON of a value, with sorted keys and without a final line feed.</summary>
    /// <param name="value">
    /// A struct is written with the names of its fields; see also <see cref="GoType.JsonForm"/>.
    /// </param>
    /// <param name="isPretty">Whether each member has a line, indented by two spaces for each level.</param>
    /// <param name="escapesHtml">Whether <c>&lt;</c>, <c>&gt;</c> and <c>&amp;</c> are escaped.</param>
    /// <exception cref="TemplateException">JSON cannot represent the value, or the value is too large.</exception>
    public static string Write(object? value, bool isPretty = false, bool escapesHtml = true) =>
        new JsonPrinter(isPretty, escapesHtml).Format(value);

    private static object? Read(ref Utf8JsonReader reader, bool keepsNumbers)
    {
        switch (reader.TokenType)
        {
            case JsonTokenType.StartObject:
                var map = new GoMap(GoType.AnyMap, []);
                while (reader.Read() && reader.TokenType != JsonTokenType.EndObject)
                {
                    var name = JsonText.Read(ref reader);
                    reader.Read();
                    map.Entries[name] = Read(ref reader, keepsNumbers);
                }

                return map;
            case JsonTokenType.StartArray:
                List<object?> items = [];
                while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
                {
                    items.Add(Read(ref reader, keepsNumbers));
                }

                return new GoList(GoType.AnyList, items);
            case JsonTokenType.Number:
                var digits = Encoding.ASCII.GetString(reader.ValueSpan);
                if (keepsNumbers)
                {
                    return new GoNamed(NumberType, digits);
                }

                if (reader.TryGetInt64(out var whole) && whole is > ExactFloatMax or < -ExactFloatMax)
                {
                    return (nint)whole;
                }

                if (reader.TryGetUInt64(out var unsigned) && unsigned > long.MaxValue)
                {
                    return unsigned;
                }

                if (GoNumber.ParseFloat(digits, out var number) == GoNumberFault.None)
                {
                    return number;
                }

                throw new TemplateException($"json: cannot unmarshal number {digits} into Go value of type float64");
            case JsonTokenType.String:
                return JsonText.Read(ref reader);
            default:
                return reader.TokenType == JsonTokenType.Null ? null : reader.GetBoolean();
        }
    }

    private static string GetDigits(object? number) => GoValues.ToScalar(number) as string ?? "";

    private static object Checked(string function, object? number, GoNumberFault fault, object value) =>
        fault == GoNumberFault.None
            ? value
            : throw new TemplateException(GoNumber.Describe(function, GetDigits(number), fault));
}
