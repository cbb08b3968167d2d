using System.Runtime.CompilerServices;
using Xunit;
using YamlDotNet.Serialization;
using YamlDotNet.Serialization.NamingConventions;

namespace Praetor.Http.Tests.Reference;

/// <summary>Reads the sources of the reference, and compares or rewrites the generated files.</summary>
internal static class RepositoryFiles
{
    public const string Sources = "tests/unit/Praetor.Http.Tests/Reference";

    public static string GetPath(string path) => Path.GetFullPath(Path.Combine(OwnDirectory(), "../../../..", path));

    public static string ReadSource(string name) => File.ReadAllText(GetPath($"{Sources}/{name}"));

    public static T ReadYaml<T>(string name) =>
        new DeserializerBuilder()
            .WithNamingConvention(CamelCaseNamingConvention.Instance)
            .WithDuplicateKeyChecking()
            .Build()
            .Deserialize<T>(ReadSource(name));

    public static IEnumerable<string> NamesIn(string directory, string pattern) =>
        Directory
            .GetFiles(GetPath(directory), pattern)
            .Select(static file => Path.GetFileNameWithoutExtension(file))
            .Order(StringComparer.Ordinal);

    public static void CheckGenerated(string path, string text)
    {
        var file = GetPath(path);
        if (Environment.GetEnvironmentVariable("PRAETOR_WRITE_DOCS") == "1")
        {
            File.WriteAllText(file, text);
        }

        Assert.True(
            File.Exists(file) && File.ReadAllText(file) == text,
            $"{path} is out of date. Run this test with PRAETOR_WRITE_DOCS=1 to regenerate the file."
        );
    }

    private static string OwnDirectory([CallerFilePath] string here = "") => Path.Combine(here, "..");
}
