using Praetor.Templates.Functions;
using Praetor.Templates.Printing;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Basics;

/// <summary>The functions of consul-template for lists, maps and loops.</summary>
internal static class CollectionFunctions
{
    private static readonly GoType Counter = GoType.CreateChannel(GoType.Int64);

    public static void AddTo(FunctionSet functions) =>
        functions
            .Add("in", static (object? all, object? one) => Contains(all, one))
            .Add("contains", static (object? one, object? all) => Contains(all, one))
            .Add(
                "containsAll",
                static (CancellationToken token, GoList some, object? all) => !Search(some, all, token).Contains(false)
            )
            .Add(
                "containsAny",
                static (CancellationToken token, GoList some, object? all) => Search(some, all, token).Contains(true)
            )
            .Add(
                "containsNone",
                static (CancellationToken token, GoList some, object? all) => !Search(some, all, token).Contains(true)
            )
            .Add(
                "containsNotAll",
                static (CancellationToken token, GoList some, object? all) => Search(some, all, token).Contains(false)
            )
            .Add(
                "explodeMap",
                static (GoMap map) =>
                    NestedMaps.Explode([.. map.Entries.Select(static it => ((string)it.Key, it.Value))], "explodeMap")
            )
            .Add("mergeMap", static (GoMap target, GoMap source) => NestedMaps.Merge(target, source, overrides: false))
            .Add(
                "mergeMapWithOverride",
                static (GoMap target, GoMap source) => NestedMaps.Merge(target, source, overrides: true)
            )
            .Add<object?[]>("loop", Loop);

    private static IEnumerable<bool> Search(GoList some, object? all, CancellationToken cancellationToken)
    {
        foreach (var one in some.Items)
        {
            cancellationToken.ThrowIfCancellationRequested();
            yield return Contains(all, one);
        }
    }

    private static bool Contains(object? all, object? one) =>
        all is GoList list
            ? list.Items.Any(item => AreEqual(item, one))
            : GoValues.ToScalar(all) is string text
                && GoValues.ToScalar(one) is string part
                && text.Contains(part, StringComparison.Ordinal);

    private static bool AreEqual(object? left, object? right) =>
        (GoValues.ToScalar(left), GoValues.ToScalar(right)) switch
        {
            (string one, string other) => one == other && (left as GoNamed)?.Type == (right as GoNamed)?.Type,
            (nint or long, nint or long) => GoValues.ToInteger(left) == GoValues.ToInteger(right),
            (double one, double other) => one == other,
            _ => false,
        };

    private static GoChannel Loop(object?[] bounds)
    {
        var (next, end) = bounds switch
        {
            [var only] => (0, ToBound(only)),
            [var first, var second] => (ToBound(first), ToBound(second)),
            _ => throw new TemplateException(
                $"loop: wrong number of arguments, expected 1 or 2, but got {bounds.Length}"
            ),
        };
        return new GoChannel(Counter, () => next < end ? next++ : null);
    }

    private static long ToBound(object? value) =>
        GoValues.ToInteger(value) is { } number ? unchecked((long)number)
        : GoValues.ToScalar(value) is string text ? TextFunctions.ParseInt(text)
        : throw new TemplateException(GoFormat.Sprintf("loop: bad argument type: %T", [value]));
}
