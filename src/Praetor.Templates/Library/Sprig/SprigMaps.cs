using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library.Sprig;

/// <summary>
/// Sprig's dictionaries: https://masterminds.github.io/sprig/dicts.html. Where Sprig's order is random, keys are
/// sorted.
/// </summary>
internal static class SprigMaps
{
    public static void AddTo(FunctionSet sprig) =>
        sprig
            .Add(
                "dict",
                static (object?[] all) =>
                    new GoMap(
                        GoType.AnyMap,
                        all.Chunk(2)
                            .Select(static pair => ((object)Casts.Text(pair[0]), pair.Length > 1 ? pair[1] : ""))
                    )
            )
            .Add("get", static (GoMap map, string key) => map.Entries.GetValueOrDefault(key, ""))
            .Add<GoMap, string, object?>("set", Set)
            .Add<GoMap, string>("unset", Unset)
            .Add("hasKey", static (GoMap map, string key) => map.Entries.ContainsKey(key))
            .Add(
                "pluck",
                static (string key, GoMap[] maps) =>
                    SprigLists.ToList(maps.Where(it => it.Entries.ContainsKey(key)).Select(it => it.Entries[key]))
            )
            .Add(
                "keys",
                static (GoMap[] maps) => GoValues.ToList(maps.SelectMany(static it => it.Entries.Keys).Cast<string>())
            )
            .Add("values", static (GoMap map) => SprigLists.ToList(map.Entries.Values))
            .Add("pick", static (GoMap map, string[] keys) => Filtered(map, key => keys.Contains(key)))
            .Add("omit", static (GoMap map, string[] keys) => Filtered(map, key => !keys.Contains(key)))
            .Add<object?[]>("dig", Dig)
            .Add(
                "merge",
                static (GoMap target, GoMap[] sources) =>
                    sources.Aggregate(target, static (all, one) => NestedMaps.Merge(all, one, overrides: false))
            )
            .Add(
                "mergeOverwrite",
                static (GoMap target, GoMap[] sources) =>
                    sources.Aggregate(target, static (all, one) => NestedMaps.Merge(all, one, overrides: true))
            )
            .AlsoAsMust("merge", "mergeOverwrite");

    private static GoMap Set(GoMap map, string key, object? value)
    {
        map.Entries[key] = value;
        return map;
    }

    private static GoMap Unset(GoMap map, string key)
    {
        map.Entries.Remove(key);
        return map;
    }

    private static GoMap Filtered(GoMap map, Func<string, bool> keeps) =>
        new(GoType.AnyMap, map.Entries.Where(it => keeps((string)it.Key)).Select(static it => (it.Key, it.Value)));

    private static object? Dig(object?[] arguments)
    {
        if (arguments is not [.. var keys, var fallback, var value] || keys.Length == 0)
        {
            throw new TemplateException("dig needs at least three arguments");
        }

        foreach (var key in keys)
        {
            if (!As<GoMap>(value, GoType.AnyMap).Entries.TryGetValue(As<string>(key, GoType.String), out value))
            {
                return fallback;
            }
        }

        return value;
    }

    private static T As<T>(object? value, GoType type) =>
        value is T wanted && GoValues.GetGoType(value) == type
            ? wanted
            : throw new TemplateException(
                $"interface conversion: {GoType.Any} is {(value is null ? "nil" : GoValues.GetGoType(value).Name)}, not {type}"
            );
}
