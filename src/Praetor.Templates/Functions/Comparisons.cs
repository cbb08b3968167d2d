using Praetor.Foundation.Text;
using Praetor.Templates.Printing;
using Praetor.Templates.Values;

namespace Praetor.Templates.Functions;

/// <summary>
/// Go's rules for <c>eq</c> and <c>lt</c>: integers of all types compare with each other, and nothing else is
/// converted.
/// </summary>
internal static class Comparisons
{
    /// <summary>Stops at the first equal value, so a later value of an incompatible type causes no error.</summary>
    public static bool EqualsAny(object? left, object?[] others) =>
        others.Length == 0
            ? throw new TemplateException("missing argument for comparison")
            : Array.Exists(others, right => AreEqual(left, right));

    public static bool AreEqual(object? left, object? right) =>
        (GoValues.ToScalar(left), GoValues.ToScalar(right)) switch
        {
            (null or GoObject { IsNil: true }, null) or (null, GoObject { IsNil: true }) => true,
            (null, _) or (_, null) => false,
            (bool one, bool other) => one == other,
            (double one, double other) => one == other,
            (string one, string other) => GoString.Compare(one, other) == 0,
            (GoObject one, GoObject other) => AreEqual(one, other),
            _ => CompareIntegers(left!, right!) == 0, // Null was handled above.
        };

    public static bool IsLess(object? left, object? right) =>
        (GoValues.ToScalar(left), GoValues.ToScalar(right)) switch
        {
            (null or GoObject, _) or (_, null or GoObject) or (bool, bool) => throw new TemplateException(
                "invalid type for comparison"
            ),
            (double one, double other) => one < other,
            (string one, string other) => GoString.Compare(one, other) < 0,
            _ => CompareIntegers(left!, right!) < 0, // Null was handled above.
        };

    private static int CompareIntegers(object left, object right) =>
        GoValues.ToInteger(left) is { } one && GoValues.ToInteger(right) is { } other
            ? one.CompareTo(other)
            : throw new TemplateException(
                $"incompatible types for comparison: {GoValues.GetGoType(left)} and {GoValues.GetGoType(right)}"
            );

    /// <summary>
    /// Compares pointers by identity and structs by their fields. A list or map can be compared only with nil.
    /// </summary>
    private static bool AreEqual(GoObject left, GoObject right)
    {
        if (left.Type.Kind != right.Type.Kind)
        {
            throw new TemplateException(
                GoFormat.Sprintf("non-comparable types %s: %T, %T: %v", [left, left, right, right])
            );
        }

        return (left, right) switch
        {
            _ when left.IsNil || right.IsNil => left.IsNil == right.IsNil,
            (GoList or GoMap, _) => throw new TemplateException(
                GoFormat.Sprintf("non-comparable type %s: %T", [right, right])
            ),
            _ when left.Type != right.Type => false,
            (GoNamed one, GoNamed other) => one.Value.Equals(other.Value),
            (GoStruct { Type.Kind: GoKind.Struct } one, GoStruct other) => one
                .Values.Zip(other.Values, AreEqual)
                .All(static it => it),
            _ => ReferenceEquals(left, right),
        };
    }
}
