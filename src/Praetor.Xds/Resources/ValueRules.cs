using System.Buffers;
using System.Globalization;
using System.Text;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Text;
using Validate;

namespace Praetor.Xds.Resources;

/// <summary>The validation rules for single values, as far as Envoy's descriptors use them.</summary>
internal static class ValueRules
{
    private static readonly SearchValues<char> NameCharacters = SearchValues.Create(
        "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ!#$%&'*+,-.^_|~`"
    );

    /// <summary>The rule that the value breaks; null if it breaks none.</summary>
    public static string? Validate(object value, FieldRules rules) =>
        (value, rules) switch
        {
            (string text, { String: { } it }) => text.Length == 0 && it.IgnoreEmpty ? null : Validate(text, it),
            (uint number, { Uint32: { } it }) => Validate(
                number,
                (it.HasGt, it.Gt),
                (it.HasGte, it.Gte),
                (it.HasLt, it.Lt),
                (it.HasLte, it.Lte)
            ),
            (ulong number, { Uint64: { } it }) => Validate(
                number,
                (it.HasGt, it.Gt),
                (it.HasGte, it.Gte),
                (it.HasLt, it.Lt),
                (it.HasLte, it.Lte)
            ),
            (double number, { Double: { } it }) => Validate(
                number,
                (it.HasGt, it.Gt),
                (it.HasGte, it.Gte),
                (it.HasLt, it.Lt),
                (it.HasLte, it.Lte)
            ),
            (Duration time, { Duration: { } it }) => Validate(
                Seconds(time).Value,
                Seconds(it.Gt),
                Seconds(it.Gte),
                Seconds(it.Lt),
                Seconds(it.Lte)
            ),
            (bool flag, { Bool: { HasConst: true } it }) when flag != it.Const => "does not have the required value",
            (ByteString bytes, { Bytes: { } it })
                when (ulong)bytes.Length < it.MinLen || (it.HasMaxLen && (ulong)bytes.Length > it.MaxLen) =>
                "has a wrong length",
            (System.Enum member, { Enum: { } it }) when !IsAllowed(member, it) => "is not one of the allowed values",
            _ => null,
        };

    private static bool IsAllowed(System.Enum member, EnumRules rules) =>
        !(rules.DefinedOnly && !System.Enum.IsDefined(member.GetType(), member))
        && !rules.NotIn.Contains(Convert.ToInt32(member, CultureInfo.InvariantCulture));

    private static string? Validate(string text, StringRules rules)
    {
        if ((ulong)text.Length < rules.MinLen)
        {
            return "is empty or too short";
        }

        if (rules.HasMaxBytes && (ulong)Encoding.UTF8.GetByteCount(text) > rules.MaxBytes)
        {
            return "is too long";
        }

        if (rules.In.Count > 0 && !rules.In.Contains(text))
        {
            return "is not one of the allowed values";
        }

        if (rules.HasPattern && GoPattern.TryRead(rules.Pattern, out var pattern, out _) && !pattern.IsMatch(text))
        {
            return $"does not match {rules.Pattern}";
        }

        if (rules.HasWellKnownRegex && !IsHeaderText(text, rules))
        {
            return "has characters that HTTP does not allow there";
        }

        return null;
    }

    private static bool IsHeaderText(string text, StringRules rules)
    {
        if (!rules.Strict)
        {
            return !text.AsSpan().ContainsAny('\0', '\n', '\r');
        }

        if (rules.WellKnownRegex == KnownRegex.HttpHeaderValue)
        {
            return !text.Any(static c => c is (< ' ' and not '\t') or '\x7f');
        }

        return text.AsSpan(text.StartsWith(':') ? 1 : 0) is { IsEmpty: false } name
            && !name.ContainsAnyExcept(NameCharacters);
    }

    private static (bool IsSet, double Value) Seconds(Duration? time) =>
        time is null ? default : (true, time.Seconds + (time.Nanos / 1e9));

    private static string? Validate(
        double number,
        (bool IsSet, double Value) above,
        (bool IsSet, double Value) min,
        (bool IsSet, double Value) below,
        (bool IsSet, double Value) max
    )
    {
        if (above.IsSet && !(number > above.Value))
        {
            return Bound("above", above.Value);
        }

        if (min.IsSet && !(number >= min.Value))
        {
            return Bound("at least", min.Value);
        }

        if (below.IsSet && !(number < below.Value))
        {
            return Bound("below", below.Value);
        }

        if (max.IsSet && !(number <= max.Value))
        {
            return Bound("at most", max.Value);
        }

        return null;
    }

    private static string Bound(string relation, double bound) =>
        string.Create(CultureInfo.InvariantCulture, $"must be {relation} {bound}");
}
