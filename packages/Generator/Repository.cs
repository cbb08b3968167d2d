using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace Praetor.Packages.Generator;

internal static class Repository
{
    public const string Generated = "packages/Praetor.Client/Generated";

    private static readonly string HandWritten = string.Concat(
        Directory
            .GetFiles(ResolvePath("packages/Praetor.Client"), "*.cs", SearchOption.AllDirectories)
            .Where(it => !it.EndsWith(".g.cs", StringComparison.Ordinal))
            .Select(File.ReadAllText)
    );

    // eng/check-client-growth.sh sets the variable, to generate the client in a copy of the repository.
    public static string ResolvePath(string path) =>
        Path.GetFullPath(
            Path.Combine(Environment.GetEnvironmentVariable("PRAETOR_GENERATOR_ROOT") ?? $"{OwnFile()}/../../..", path)
        );

    public static string Read(string path) => File.ReadAllText(ResolvePath(path));

    /// <summary>The source of the part of a class that is written by hand, or an empty string.</summary>
    public static string ReadHandWrittenPart(string name) =>
        Regex.Match(HandWritten, $@"\npublic (sealed|abstract) (partial )?class {name}\b(?s:.*?)\n}}").Value;

    private static string OwnFile([CallerFilePath] string path = "") => path;
}
