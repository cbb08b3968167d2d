using Praetor.Templates.Functions;

namespace Praetor.Templates.Library.Sprig;

/// <summary>
/// Functions for slash-separated paths, as in https://pkg.go.dev/path. The functions whose names begin with <c>os</c>
/// also use slashes on every operating system.
/// </summary>
internal static class SprigPaths
{
    public static void AddTo(FunctionSet sprig) =>
        sprig
            .Add(
                "base",
                static (string path) =>
                    path.Length == 0 ? "."
                    : GetLastSegment(path.TrimEnd('/')) is { Length: > 0 } name ? name
                    : "/"
            )
            .Add("dir", static (string path) => Clean(path[..^GetLastSegment(path).Length]))
            .Add("ext", static (string path) => GetLastSegment(path).Contains('.') ? path[path.LastIndexOf('.')..] : "")
            .Add<string>("clean", Clean)
            .Add("isAbs", static (string path) => path.StartsWith('/'))
            .Alias("base", "osBase")
            .Alias("dir", "osDir")
            .Alias("ext", "osExt")
            .Alias("clean", "osClean")
            .Alias("isAbs", "osIsAbs");

    private static string GetLastSegment(string path) => path[(path.LastIndexOf('/') + 1)..];

    private static string Clean(string path)
    {
        var isRooted = path.StartsWith('/');
        List<string> names = [];
        foreach (var name in path.Split('/').Where(static it => it is not ("" or ".")))
        {
            if (name == ".." && names is [.., not ".."])
            {
                names.RemoveAt(names.Count - 1);
            }
            else if (name != ".." || !isRooted)
            {
                names.Add(name);
            }
        }

        return isRooted || names.Count > 0 ? (isRooted ? "/" : "") + string.Join('/', names) : ".";
    }
}
