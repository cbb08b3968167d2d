using System.Text.RegularExpressions;
using Xunit;

namespace Praetor.Conventions.Tests;

/// <summary>Generates the diagram of the projects in docs/architecture.md from the project files.</summary>
public sealed partial class ProjectDiagram
{
    [Fact]
    public void Diagram_shows_the_references_of_the_projects()
    {
        var path = Path.Combine(Repository.Root, "docs/architecture.md");
        var diagram = DrawDiagram(ReadReferences());
        if (Environment.GetEnvironmentVariable("PRAETOR_WRITE_DOCS") == "1")
        {
            File.WriteAllText(path, GeneratedBlock().Replace(File.ReadAllText(path), diagram));
        }

        Assert.True(
            GeneratedBlock().Match(File.ReadAllText(path)).Value == diagram,
            $"The diagram in {path} is out of date. Run this test with PRAETOR_WRITE_DOCS=1."
        );
    }

    private static ILookup<string, string> ReadReferences() =>
        (
            from file in Repository.Files("src", ".csproj")
            from Match reference in RuntimeReference().Matches(file.Text)
            select (
                Source: Path.GetFileNameWithoutExtension(file.Path).Split('.')[^1],
                Target: reference.Groups[1].Value
            )
        ).ToLookup(it => it.Source, it => it.Target);

    /// <summary>Draws a reference only if no other reference of the same project leads to its target.</summary>
    private static string DrawDiagram(ILookup<string, string> references)
    {
        var lines =
            from project in references
            orderby project.Key != "Praetor"
            let targets = project.Except(project.SelectMany(ReachableFrom)).Order(StringComparer.Ordinal)
            select $"  {project.Key} --> {string.Join(" & ", targets)}\n";
        return $"flowchart TD\n{string.Concat(lines)}";

        IEnumerable<string> ReachableFrom(string source) =>
            references[source].SelectMany(target => ReachableFrom(target).Append(target));
    }

    // The reference to Generators has further attributes, and does not match.
    [GeneratedRegex(@"<ProjectReference Include=""\.\./Praetor\.([A-Za-z]+)/[^""]+"" />")]
    private static partial Regex RuntimeReference();

    [GeneratedRegex(@"(?<=<!-- This diagram is generated .*\n\n```mermaid\n)[^`]*")]
    private static partial Regex GeneratedBlock();
}
