using Praetor.Foundation.Text;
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
            .Add("dir", static (string path) => GoPath.Clean(path[..^GetLastSegment(path).Length]))
            .Add("ext", static (string path) => GetLastSegment(path).Contains('.') ? path[path.LastIndexOf('.')..] : "")
            .Add<string>("clean", GoPath.Clean)
            .Add("isAbs", static (string path) => path.StartsWith('/'))
            .Alias("base", "osBase")
            .Alias("dir", "osDir")
            .Alias("ext", "osExt")
            .Alias("clean", "osClean")
            .Alias("isAbs", "osIsAbs");

    private static string GetLastSegment(string path) => path[(path.LastIndexOf('/') + 1)..];
}
