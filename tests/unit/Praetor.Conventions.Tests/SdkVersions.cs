using System.Text.Json.Nodes;
using System.Xml.Linq;
using Xunit;

namespace Praetor.Conventions.Tests;

/// <summary>Nothing ties the ordinary build to one SDK. See docs/decisions/0020-any-sdk-builds-praetor.md.</summary>
public sealed class SdkVersions
{
    [Fact]
    public void Global_json_accepts_every_SDK_of_version_11()
    {
        var sdk = JsonNode.Parse(File.ReadAllText(Path.Combine(Repository.Root, "global.json")))?["sdk"];

        Assert.Equal("11.0.100", (string?)sdk?["version"]);
        Assert.Equal("latestFeature", (string?)sdk?["rollForward"]);
    }

    /// <summary>NuGet uses and rewrites such a file whenever it exists.</summary>
    [Theory]
    [InlineData("src")]
    [InlineData("tests")]
    [InlineData("bench")]
    [InlineData("packages")]
    [InlineData("samples")]
    public void No_project_directory_has_a_lock_file(string directory) =>
        Assert.Empty(Repository.Files(directory, "packages.lock.json").Select(file => file.Path));

    [Fact]
    public void Compiler_of_the_oldest_SDK_can_load_the_generator()
    {
        var compiler = XDocument
            .Load(Path.Combine(Repository.Root, "Directory.Packages.props"))
            .Descendants("PackageVersion")
            .Single(package => package.Attribute("Include")?.Value == "Microsoft.CodeAnalysis.CSharp");

        Assert.InRange(Version.Parse(compiler.Attributes("Version").Single().Value), new(), new(5, 12, 0));
    }
}
