using Praetor.Foundation.Text;
using Praetor.Templates;
using Praetor.Templates.Functions;
using Praetor.Templates.Values;

namespace Praetor.Renderer.Functions;

/// <summary>
/// The value of <c>scratch</c>: a map that one execution of a template fills and reads through methods. Pure.
/// </summary>
internal static class Scratch
{
    private static readonly GoType[] KeyOnly = [GoType.String];
    private static readonly GoType[] KeyAndValue = [GoType.String, GoType.Any];
    private static readonly GoType[] KeysAndValue = [GoType.String, GoType.String, GoType.Any];

    private static readonly GoType Type = new("*template.Scratch", GoKind.Pointer)
    {
        Methods = new FunctionSet()
            .Add(Method("Key", KeyOnly, static (map, key, _) => map.Entries.ContainsKey(key)))
            .Add(Method("Get", KeyOnly, static (map, key, _) => map.Entries.GetValueOrDefault(key)))
            .Add(Method("Set", KeyAndValue, static (map, key, rest) => Set(map, key, rest[0], replaces: true)))
            .Add(Method("SetX", KeyAndValue, static (map, key, rest) => Set(map, key, rest[0], replaces: false)))
            .Add(
                Method(
                    "MapSet",
                    KeysAndValue,
                    static (map, key, rest) => Set(GetOrAddInner(map, key), $"{rest[0]}", rest[1], replaces: true)
                )
            )
            .Add(
                Method(
                    "MapSetX",
                    KeysAndValue,
                    static (map, key, rest) => Set(GetOrAddInner(map, key), $"{rest[0]}", rest[1], replaces: false)
                )
            )
            .Add(
                Method(
                    "MapValues",
                    KeyOnly,
                    static (map, key, _) =>
                        new GoList(
                            GoType.AnyList,
                            map.Entries.GetValueOrDefault(key) is GoMap inner && inner.Type == GoType.AnyMap
                                ? [.. inner.Entries.Values]
                                : null
                        )
                )
            ),
    };

    public static GoNamed Create() => new(Type, new GoMap(GoType.AnyMap, []));

    // The execution has checked the receiver and the key.
    private static TemplateFunction Method(
        string name,
        GoType[] parameters,
        Func<GoMap, string, object?[], object?> body
    ) => new(name, parameters, (_, all) => body((GoMap)((GoNamed)all[0]!).Value, (string)all[1]!, all[2..]));

    private static string Set(GoMap map, string key, object? value, bool replaces)
    {
        if (replaces || !map.Entries.ContainsKey(key))
        {
            map.Entries[key] = value;
        }

        return "";
    }

    private static GoMap GetOrAddInner(GoMap map, string key)
    {
        Set(map, key, new GoMap(GoType.AnyMap, []), replaces: false);
        return map.Entries[key] is GoMap inner && inner.Type == GoType.AnyMap
            ? inner
            : throw new TemplateException($"{GoQuote.Quote(key)} is not a map");
    }
}
