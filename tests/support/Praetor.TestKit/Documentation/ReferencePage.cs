using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace Praetor.TestKit.Documentation;

/// <summary>Keeps the generated pages in docs/reference equal to what the code produces.</summary>
public static partial class ReferencePage
{
    /// <summary>The full path of a file or directory in docs/reference.</summary>
    public static string GetPath(string name) => Path.GetFullPath($"../../../../docs/reference/{name}", OwnDirectory());

    /// <summary>
    /// Fails if the page does not have the expected text. With <c>PRAETOR_WRITE_DOCS=1</c>, writes the page instead.
    /// </summary>
    public static void Verify(string name, string expected)
    {
        var path = GetPath(name);
        if (Environment.GetEnvironmentVariable("PRAETOR_WRITE_DOCS") == "1")
        {
            File.WriteAllText(path, expected);
        }

        var actual = File.Exists(path) ? File.ReadAllText(path) : "";
        if (actual != expected)
        {
            var missing = expected.Split('\n').Except(actual.Split('\n')).FirstOrDefault("none");
            throw new InvalidDataException(
                $"{path} is out of date. Run this test with PRAETOR_WRITE_DOCS=1. First missing line: {missing}"
            );
        }
    }

    /// <summary>
    /// Converts plain help text for a paragraph or a table cell. Flags, identifiers and URLs become code.
    /// </summary>
    public static string ToMarkdown(string help) =>
        Code().Replace(help, "`$0`").Replace("|", "\\|", StringComparison.Ordinal);

    private static string OwnDirectory([CallerFilePath] string file = "") => Path.GetDirectoryName(file)!;

    // Either a whole quoted example that contains _, or a word that starts like a flag or contains _, *, <, ${ or ://.
    // The punctuation around it is not included.
    [GeneratedRegex(
        """(?<=^|[\s(])('[^'`]*_[^'`]*'|"[^"`]*_[^"`]*"|(?=-[a-z]|[^\s("`]*([_*<]|\$\{|://))\S+?)(?=[.,:;)]*(\s|$))"""
    )]
    private static partial Regex Code();
}
