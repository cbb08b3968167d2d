using System.Text.RegularExpressions;
using Xunit;

namespace Praetor.Conventions.Tests;

/// <summary>The repository's own rules. A failure names the place and says what to do instead.</summary>
public sealed partial class RepositoryRules
{
    [Fact]
    public void References_follow_the_table_of_edges()
    {
        var allowed = File.ReadLines(Path.Combine(AppContext.BaseDirectory, "edges.txt"))
            .Where(line => !line.StartsWith('#'))
            .Select(line => line.Split(':'))
            .ToDictionary(parts => parts[0], parts => parts[1].Split(' ', StringSplitOptions.RemoveEmptyEntries));

        var wrong =
            from file in Repository.Files("src", ".csproj")
            let project = ProjectName().Match(file.Path).Groups[1].Value
            where project.Length > 0
            from Match reference in ProjectReference().Matches(file.Text)
            where !allowed.TryGetValue(project, out var may) || !may.Contains(reference.Groups[1].Value)
            select $"{file.Path}: references {reference.Groups[1].Value}; move the code, or change edges.txt with a decision record";

        Assert.Empty(wrong);
    }

    [Fact]
    public void Code_contains_no_banned_words()
    {
        var wrong =
            from line in Repository.Lines("src", ".cs").Concat(Repository.Lines("tests", ".cs"))
            where !line.Place.StartsWith("tests/unit/Praetor.Conventions.Tests/", StringComparison.Ordinal)
            from rule in BannedWords
            where rule.Pattern.IsMatch(line.Line)
            select $"{line.Place}: {rule.Instead}";

        Assert.Empty(wrong);
    }

    [Fact]
    public void Names_are_compared_without_case_in_one_way()
    {
        var wrong =
            from line in Repository.Lines("src", ".cs")
            where DecidesAboutNames().IsMatch(line.Place) && !ReadsKeywords().IsMatch(line.Place)
            where OtherCasing().IsMatch(line.Line)
            select $"{line.Place}: use NameCase, so that the ACL check, the agent and the state mean the same record";

        Assert.Empty(wrong);
    }

    [Fact]
    public void Links_in_the_docs_have_existing_targets()
    {
        var wrong =
            from line in Repository
                .Lines("docs", ".md")
                .Concat(Repository.Lines(".", "README.md", "CONTRIBUTING.md", "SECURITY.md"))
            where !line.Place.StartsWith("tests/recordings/golden/", StringComparison.Ordinal)
            from Match link in RelativeLink().Matches(line.Line)
            let directory = Path.GetDirectoryName(line.Place.Split(':')[0])!
            let target = Path.Combine(Repository.Root, directory, link.Groups[1].Value)
            where !File.Exists(target) && !Directory.Exists(target)
            select $"{line.Place}: {link.Groups[1].Value} does not exist";

        Assert.Empty(wrong);
    }

    [Fact]
    public void Each_alert_names_a_section_of_the_runbook()
    {
        var sections = Repository
            .Lines("docs/howto", "runbook.md")
            .Where(it => it.Line.StartsWith("### ", StringComparison.Ordinal))
            .Select(it => $"runbook: docs/howto/runbook.md#{it.Line[4..].ToLowerInvariant().Replace(' ', '-')}\n")
            .ToList();
        var alerts = Repository.Files("deploy/prometheus", "alerts.yml").Single().Text.Split("- alert:")[1..];

        Assert.NotEmpty(alerts);
        Assert.All(alerts, alert => Assert.Contains(sections, alert.Contains));
    }

    [Fact]
    public void Code_contains_no_absolute_path_into_the_work_directory()
    {
        var wrong =
            from line in Repository
                .Lines("src", ".cs", ".csproj")
                .Concat(Repository.Lines("tests", ".cs", ".csproj", ".sh"))
                .Concat(Repository.Lines("eng", ".sh", ".py"))
            where !line.Place.StartsWith("tests/unit/Praetor.Conventions.Tests/", StringComparison.Ordinal)
            where line.Line.Contains("/work/", StringComparison.Ordinal)
            select $"{line.Place}: the repository stands alone";

        Assert.Empty(wrong);
    }

    [Fact]
    public void Packages_are_listed_with_their_reasons()
    {
        var listed = File.ReadAllText(Path.Combine(Repository.Root, "docs/reference/dependencies.md"));
        var packages = PackageVersion()
            .Matches(
                File.ReadAllText(Path.Combine(Repository.Root, "Directory.Packages.props"))
                    + File.ReadAllText(Path.Combine(Repository.Root, "packages/Directory.Packages.props"))
            );

        Assert.NotEmpty(packages);
        Assert.All(
            packages,
            package => Assert.Contains($"`{package.Groups[1].Value}`", listed, StringComparison.Ordinal)
        );
    }

    private static readonly (Regex Pattern, string Instead)[] BannedWords =
    [
        (Region(), "no regions; split the file"),
        (Unfinished(), "nothing unfinished is left behind; do it, or file an issue"),
        (TaskRun(), "use Background.Run, or await it"),
        (ThreadSleep(), "wait for an event"),
        (KindName(), "name it for what it is, not for its kind"),
        (EmptyDoc(), "say something or leave the tag out"),
    ];

    [GeneratedRegex(@"^src/Praetor\.([A-Za-z]+)/")]
    private static partial Regex ProjectName();

    [GeneratedRegex(@"ProjectReference Include=""\.\./Praetor\.([A-Za-z]+)/")]
    private static partial Regex ProjectReference();

    [GeneratedRegex(
        @"^src/Praetor\.(Acl|Agent|ServerCalls|Mesh|Model|Server|State|Http(?!/(Exchanges|Routing|Serving|WebUi)/))/"
    )]
    private static partial Regex DecidesAboutNames();

    // These compare the keywords of files and of other protocols, which have rules of their own.
    [GeneratedRegex(@"Model/ConfigEntries/|Server/Acl/Login/|/PolicyParser\.cs")]
    private static partial Regex ReadsKeywords();

    [GeneratedRegex(@"(?:[a-z]|Options\.)IgnoreCase|\.To(Lower|Upper)")]
    private static partial Regex OtherCasing();

    [GeneratedRegex(@"\[[^\]]*\]\((?!https?:|#)([^)#]+)[^)]*\)")]
    private static partial Regex RelativeLink();

    [GeneratedRegex(@"Package(?:Version|Reference) Include=""([^""]+)""")]
    private static partial Regex PackageVersion();

    [GeneratedRegex(@"^\s*#region")]
    private static partial Regex Region();

    [GeneratedRegex(@"\b(TODO|FIXME|HACK)\b|NotImplementedException")]
    private static partial Regex Unfinished();

    [GeneratedRegex(@"\bTask\.Run\(")]
    private static partial Regex TaskRun();

    [GeneratedRegex(@"\bThread\.Sleep\(")]
    private static partial Regex ThreadSleep();

    [GeneratedRegex(@"\b(class|record|struct|interface) \w+(Manager|Helper|Util|Utils|Processor|Impl)\b")]
    private static partial Regex KindName();

    [GeneratedRegex(@"<(summary|param name=""\w+"")></")]
    private static partial Regex EmptyDoc();
}
