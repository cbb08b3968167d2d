using Praetor.Templates.Printing;
using Praetor.Templates.Values;

namespace Praetor.Templates.Library;

/// <summary>Builds and merges maps of maps.</summary>
public static class NestedMaps
{
    /// <summary>
    /// Builds nested maps by splitting each path at <c>/</c>. A path that ends in a slash creates its maps but stores
    /// no value.
    /// </summary>
    /// <param name="entries">Paths with their values; a later value replaces an earlier one.</param>
    /// <param name="function">The function name that prefixes error messages.</param>
    /// <exception cref="TemplateException">A path leads through a value that is not a map.</exception>
    public static GoMap Explode(IEnumerable<(string Path, object? Value)> entries, string function)
    {
        var root = new GoMap(GoType.AnyMap, []);
        foreach (var (path, value) in entries)
        {
            var (map, names) = (root, path.Split('/'));
            foreach (var name in names[..^1])
            {
                if (!map.Entries.TryGetValue(name, out var inner))
                {
                    map.Entries[name] = inner = new GoMap(GoType.AnyMap, []);
                }

                map =
                    inner is GoMap nested && nested.Type == GoType.AnyMap
                        ? nested
                        : throw new TemplateException(
                            GoFormat.Sprintf(
                                "%s: not a map: %q: %q already has value %q",
                                [function, path, name, inner]
                            )
                        );
            }

            if (names[^1].Length > 0)
            {
                map.Entries[names[^1]] = value;
            }
        }

        return root;
    }

    /// <summary>
    /// Merges the source into <paramref name="target"/>, and returns the target. If <paramref name="overrides"/> is
    /// false, only missing or empty entries are set.
    /// </summary>
    internal static GoMap Merge(GoMap target, GoMap source, bool overrides)
    {
        Merge(target, source, overrides, new ValueWalk());
        return target;
    }

    private static void Merge(GoMap target, GoMap source, bool overrides, ValueWalk walk)
    {
        using var level = walk.Enter();

        // The source can be the target, or a part of it.
        foreach (var (key, value) in source.Entries.ToArray())
        {
            var present = target.Entries.GetValueOrDefault(key);
            if (present is GoMap { IsNil: false } inner && value is GoMap other)
            {
                Merge(inner, other, overrides, walk);
            }
            else if (overrides || (value is not null && !GoValues.IsTrue(present)))
            {
                Check(key, target.Type.Key);
                Check(value, target.Type.Element);
                target.Entries[key] = value;
            }
        }
    }

    private static void Check(object? value, GoType? wanted)
    {
        if (wanted?.Accepts(value is null ? GoType.Any : GoValues.GetGoType(value)) == false)
        {
            throw new TemplateException(
                GoFormat.Sprintf("value of type %T is not assignable to type %s", [value, wanted.Name])
            );
        }
    }
}
