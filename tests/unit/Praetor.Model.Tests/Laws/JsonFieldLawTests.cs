using System.Collections;
using System.Reflection;
using System.Text;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Json;
using Praetor.TestKit;
using Xunit;

namespace Praetor.Model.Tests.Laws;

/// <summary>
/// Goal: a member of a body that is null, empty, zero or of another type does what it does in Go. Method: each member
/// of each record is read, in each of these forms, into a record that holds something already; the expected outcome
/// follows from the member's type, by the rules of https://pkg.go.dev/encoding/json#Unmarshal.
/// </summary>
public sealed class JsonFieldLawTests
{
    private const int Seeds = 5;

    private static readonly string[] Forms = ["null", "\"\"", "0", "false", "[]", "{}"];

    private enum Outcome
    {
        /// <summary>The member keeps what the record held.</summary>
        Keeps,

        /// <summary>The member becomes null.</summary>
        Null,

        /// <summary>The member becomes its type's zero or empty value.</summary>
        Empty,

        /// <summary>The body is rejected.</summary>
        Rejected,
    }

    public static TheoryData<string> JsonRecords() =>
        [.. Arbitrary.Records(typeof(JsonRecordAttribute)).Select(type => type.FullName!)]; // Only type parameters have none.

    [Theory]
    [MemberData(nameof(JsonRecords))]
    public void JSON_member_of_any_type_is_handled_as_in_Go(string record)
    {
        var type = typeof(GoJson).Assembly.GetType(record)!; // Its name comes from there.
        var test = typeof(JsonFieldLawTests)
            .GetMethod(nameof(Check), BindingFlags.NonPublic | BindingFlags.Static)!
            .MakeGenericMethod(type);
        foreach (var seed in TestSeeds.Range(0, Seeds))
        {
            test.Invoke(null, BindingFlags.DoNotWrapExceptions, null, [seed], null);
        }
    }

    private static void Check<T>(int seed)
        where T : IJsonRecord<T>
    {
        var defaults = (T)Arbitrary.Record(typeof(T), new Random(seed));
        foreach (var property in Arbitrary.Properties(typeof(T)))
        {
            var rules = property.GetCustomAttribute<JsonFieldAttribute>();
            if (rules is { Ignore: true } or { Inline: true })
            {
                continue;
            }

            var name = property.GetCustomAttribute<FieldNameAttribute>()?.Name ?? property.Name;
            foreach (var form in Forms)
            {
                var body = $"{{\"{(seed % 2 == 0 ? name : name.ToUpperInvariant())}\":{form}}}";
                CheckOutcome(property, defaults, body, Expected(property, rules?.Duration ?? default, form));
            }
        }
    }

    private static void CheckOutcome<T>(PropertyInfo property, T defaults, string body, Outcome expected)
        where T : IJsonRecord<T>
    {
        T read;
        try
        {
            read = GoJson.Decode(Encoding.UTF8.GetBytes(body), defaults);
        }
        catch (JsonFormatException rejection)
        {
            Assert.True(expected == Outcome.Rejected, $"{body} into {property}: {rejection.Message}");
            return;
        }

        var before = property.GetValue(defaults);
        var after = property.GetValue(read);
        var isSo = expected switch
        {
            Outcome.Keeps => before is null ? IsEmpty(after) : Text(before) == Text(after),
            Outcome.Null => after is null,
            Outcome.Empty => IsEmpty(after),
            _ => false,
        };
        Assert.True(
            isSo,
            $"{body} into {property} makes {after ?? "null"} of {before ?? "null"}; expected: {expected}"
        );
    }

    private static Outcome Expected(PropertyInfo property, DurationForm duration, string form)
    {
        var type = property.PropertyType;
        if (type == typeof(GoDuration) && duration != DurationForm.Number)
        {
            // Consul reads these itself: a text, which must be a duration, or a number. It ignores all else, but a lock
            // delay becomes zero unless the value is null.
            return form switch
            {
                "\"\"" => Outcome.Rejected,
                "0" => Outcome.Empty,
                not "null" when duration == DurationForm.LockDelay => Outcome.Empty,
                _ => Outcome.Keeps,
            };
        }

        if (type == typeof(object))
        {
            return form == "null" ? Outcome.Null : Outcome.Empty;
        }

        if (form == "null")
        {
            var isNullable = new NullabilityInfoContext().Create(property).WriteState == NullabilityState.Nullable;
            return isNullable ? Outcome.Null : Outcome.Keeps;
        }

        // Go reads bytes from base64, or from an array of numbers.
        var wanted = type == typeof(byte[]) && form == "[]" ? form : GetEmptyForm(type);
        if (form != wanted)
        {
            return Outcome.Rejected;
        }

        // An object is read into the record or map that is there.
        if (wanted == "{}")
        {
            return Outcome.Keeps;
        }

        return Outcome.Empty;
    }

    private static string GetEmptyForm(Type type)
    {
        // The empty text is no time.
        if (type == typeof(GoTime) || type == typeof(GoTime?))
        {
            return "";
        }

        if (type == typeof(string) || type == typeof(ByteString) || type == typeof(byte[]))
        {
            return "\"\"";
        }

        if (type == typeof(bool) || type == typeof(bool?))
        {
            return "false";
        }

        if (type.IsValueType)
        {
            return "0";
        }

        if (type.IsGenericType && type.GetGenericTypeDefinition() == typeof(IReadOnlyList<>))
        {
            return "[]";
        }

        return "{}";
    }

    private static bool IsEmpty(object? value) =>
        value switch
        {
            null => false,
            string text => text.Length == 0,
            ByteString bytes => bytes.IsEmpty,
            ICollection collection => collection.Count == 0,
            GoDuration duration => duration == GoDuration.Zero,
            bool flag => !flag,
            ValueType number => Convert.ToDouble(number) == 0,
            IEnumerable items => !items.GetEnumerator().MoveNext(),
            var record => Text(record) == Text(Activator.CreateInstance(record.GetType())!), // Records have a constructor.
        };

    /// <summary>A value as text that shows all of its content.</summary>
    private static string Text(object? value) =>
        value switch
        {
            null => "null",
            string text => text,
            byte[] bytes => Convert.ToHexString(bytes),
            // Sorted, since maps have no order.
            IEnumerable items =>
                $"[{string.Join(",", items.Cast<object?>().Select(Text).Order(StringComparer.Ordinal))}]",
            _ when value.GetType() is { IsGenericType: true, Name: "KeyValuePair`2" } pair =>
                $"{pair.GetProperty("Key")!.GetValue(value)}={Text(pair.GetProperty("Value")!.GetValue(value))}",
            _ when value.GetType() is { IsValueType: false } type && type != typeof(object) =>
                $"{{{string.Join(",", Arbitrary.Properties(type).Select(it => Text(it.GetValue(value))))}}}",
            _ => value.ToString() ?? "",
        };
}
