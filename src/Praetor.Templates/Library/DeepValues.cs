using Praetor.Templates.Values;

namespace Praetor.Templates.Library;

/// <summary>Copies and compares values with all that they contain.</summary>
internal static class DeepValues
{
    /// <summary>Returns a deep copy, so that a change to one of its maps does not affect the original.</summary>
    public static object? Copy(object? value, ValueWalk walk)
    {
        using var level = walk.Enter();
        return value switch
        {
            GoObject { IsNil: true } => value,
            GoList list => new GoList(list.Type, [.. list.Items.Select(it => Copy(it, walk))]),
            GoMap map => new GoMap(map.Type, map.Entries.Select(it => (it.Key, Copy(it.Value, walk)))),
            GoStruct record => new GoStruct(record.Type, [.. record.Values.Select(it => Copy(it, walk))]),
            _ => value,
        };
    }

    /// <summary>
    /// Go's <c>reflect.DeepEqual</c>: values of different types differ, and so do a nil and an empty list.
    /// </summary>
    public static bool AreEqual(object? left, object? right) => AreEqual(left, right, null);

    private static bool AreEqual(object? left, object? right, ValueWalk? walk)
    {
        if (left is not GoObject one || right is not GoObject other)
        {
            return left is double number ? number == right as double? : Equals(left, right);
        }

        walk ??= new ValueWalk();
        using var level = walk.Enter();
        return ReferenceEquals(one, other)
            || (
                one.Type == other.Type
                && one.IsNil == other.IsNil
                && (one, other) switch
                {
                    (GoList first, GoList second) => AllEqual(first.Items, second.Items, walk),
                    (GoMap first, GoMap second) => AllEqual(first.Entries.Keys, second.Entries.Keys, walk)
                        && AllEqual(first.Entries.Values, second.Entries.Values, walk),
                    (GoStruct first, GoStruct second) => AllEqual(first.Values, second.Values, walk),
                    (GoNamed first, GoNamed second) => first.Value.Equals(second.Value),
                    _ => false,
                }
            );
    }

    private static bool AllEqual(
        IReadOnlyCollection<object?> left,
        IReadOnlyCollection<object?> right,
        ValueWalk walk
    ) => left.Count == right.Count && left.Zip(right).All(pair => AreEqual(pair.First, pair.Second, walk));
}
