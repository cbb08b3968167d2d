using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Sprig;

/// <summary>Sprig's functions for lists of any type: https://masterminds.github.io/sprig/lists.html.</summary>
internal static class SprigLists
{
    private static readonly GoType ListOfLists = GoType.CreateList(GoType.AnyList);

    public static void AddTo(FunctionSet sprig) =>
        sprig
            .Add<object?[]>("list", ToList)
            .Alias("list", "tuple")
            .Add<object?[]>("concat", Concat)
            .Add("first", static (object? list) => GetItems(list, "find first on") is [var first, ..] ? first : null)
            .Add("last", static (object? list) => GetItems(list, "find last on") is [.., var last] ? last : null)
            .Add(
                "rest",
                static (object? list) =>
                    GetItems(list, "find rest on") is [_, ..] items ? ToList(items.Skip(1)) : GoType.AnyList.Zero
            )
            .Add(
                "initial",
                static (object? list) =>
                    GetItems(list, "find initial on") is [_, ..] items ? ToList(items.SkipLast(1)) : GoType.AnyList.Zero
            )
            .Add("append", static (object? list, object? item) => ToList(GetItems(list, "push on").Append(item)))
            .Alias("append", "push")
            .Add("prepend", static (object? list, object? item) => ToList(GetItems(list, "prepend on").Prepend(item)))
            .Add("reverse", static (object? list) => ToList(GetItems(list, "find reverse on").Reverse()))
            .Add(
                "uniq",
                static (CancellationToken token, object? list) => Unique(GetItems(list, "find uniq on"), token)
            )
            .Add(
                "without",
                static (CancellationToken token, object? list, object?[] unwanted) =>
                    ToList(GetItems(list, "find without on").Where(it => !Has(unwanted, it, token)))
            )
            .Add(
                "has",
                static (CancellationToken token, object? item, object? list) =>
                    list is not null && Has(GetItems(list, "find has on"), item, token)
            )
            .Add("compact", static (object? list) => ToList(GetItems(list, "compact on").Where(GoValues.IsTrue)))
            .Add<object?, object?[]>("slice", Slice)
            .Add<nint, object?>("chunk", Chunk)
            .AlsoAsMust("first", "last", "rest", "initial", "append", "push", "prepend", "reverse")
            .AlsoAsMust("uniq", "without", "has", "compact", "slice", "chunk");

    public static GoList ToList(IEnumerable<object?> items) => new(GoType.AnyList, [.. items]);

    private static IReadOnlyList<object?> GetItems(object? list, string action, string ending = "") =>
        (list as GoList)?.Items ?? throw new TemplateException($"Cannot {action} type {Casts.GetKind(list)}{ending}");

    private static object? Concat(object?[] lists)
    {
        var parts = lists.Select(static it => GetItems(it, "concat", " as list")).ToArray();
        return parts.Sum(static it => (long)it.Count) switch
        {
            0 => GoType.AnyList.Zero,
            > ValueWalk.ValuesMax => throw ValueWalk.TooLarge(),
            _ => ToList(parts.SelectMany(static it => it)),
        };
    }

    private static bool Has(IEnumerable<object?> items, object? wanted, CancellationToken cancellationToken) =>
        items.Any(item =>
        {
            cancellationToken.ThrowIfCancellationRequested();
            return DeepValues.AreEqual(item, wanted);
        });

    private static GoList Unique(IReadOnlyList<object?> items, CancellationToken cancellationToken)
    {
        // A list may contain thousands of strings, so duplicate strings are detected with a hash set.
        HashSet<string> strings = [];
        List<object?> kept = [];
        foreach (var item in items)
        {
            if (item is string text ? strings.Add(text) : !Has(kept, item, cancellationToken))
            {
                kept.Add(item);
            }
        }

        return new GoList(GoType.AnyList, kept);
    }

    private static GoList? Slice(object? value, object?[] bounds)
    {
        var list =
            value as GoList
            ?? throw new TemplateException($"list should be type of slice or array but {Casts.GetKind(value)}");
        var begin = Casts.Integer(bounds.FirstOrDefault());
        var end = bounds.Length > 1 ? Casts.Integer(bounds[1]) : list.Items.Count;
        if (list.Items.Count == 0)
        {
            return null;
        }

        if (begin < 0 || end < begin || end > list.Items.Count)
        {
            throw new TemplateException("reflect.Value.Slice: slice index out of bounds");
        }

        return new GoList(list.Type, [.. list.Items.Take((int)begin..(int)end)]);
    }

    private static GoList Chunk(nint size, object? list) =>
        size < 1
            ? throw new TemplateException("the size of a chunk must be positive")
            : new GoList(ListOfLists, [.. GetItems(list, "chunk").Chunk(int.CreateSaturating(size)).Select(ToList)]);
}
