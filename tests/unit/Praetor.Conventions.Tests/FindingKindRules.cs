using System.Text.RegularExpressions;
using Xunit;

namespace Praetor.Conventions.Tests;

/// <summary>
/// The kinds of findings are the constants of <c>FindingKinds</c>. An alert rule that names another kind never fires.
/// </summary>
public sealed partial class FindingKindRules
{
    private static readonly List<string> Kinds =
    [
        .. Constant()
            .Matches(Repository.Files("src/Praetor.Model/Diagnosis", "FindingKinds.cs").Single().Text)
            .Select(static it => it.Groups[1].Value)
            .Order(StringComparer.Ordinal),
    ];

    private static readonly string Rules = Repository.Files("deploy/prometheus", "alerts.yml").Single().Text;

    [Fact]
    public void Findings_take_their_kinds_from_the_closed_set()
    {
        var wrong =
            from file in Repository.Files("src", ".cs")
            where file.Path.Split('/') is [_, not "Praetor", "Diagnosis" or "Findings", ..]
            from Match literal in LiteralKind().Matches(file.Text)
            select $"{file.Path}: add {literal.Groups[1]} to FindingKinds";

        Assert.Empty(wrong);
    }

    [Fact]
    public void Reference_explains_exactly_the_kinds_that_exist()
    {
        var explained =
            from line in Repository.Lines("docs/reference", "findings.md").Select(static it => it.Line)
            where line.StartsWith("| `", StringComparison.Ordinal)
            from kind in line.Split('|')[1].Split(',')
            select kind.Trim(' ', '`');

        Assert.Equal(Kinds, explained.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Alert_rules_name_only_kinds_that_exist()
    {
        var patterns = ListPatterns(Rules, "=", "=~", "!~");

        Assert.NotEmpty(patterns);
        Assert.All(patterns, pattern => Assert.Contains(Kinds, kind => Matches(kind, pattern)));
    }

    /// <summary>A kind with its own rule would otherwise fire twice, and an excluded kind without one never.</summary>
    [Theory]
    [InlineData("PraetorCriticalFinding")]
    [InlineData("PraetorWarningFinding")]
    public void Rule_for_other_findings_excludes_exactly_the_kinds_that_have_their_own_rule(string alert)
    {
        var rule = Rules.Split("- alert: ").Single(it => it.StartsWith(alert, StringComparison.Ordinal));

        // The rules for these kinds use the metrics from which the findings are made.
        List<string> covered =
        [
            .. ListPatterns(Rules, "=", "=~"),
            "no-leader",
            "no-server",
            "calls-no-route",
            "calls-slow",
            "gateway-handshakes",
        ];

        Assert.Equal(SelectKinds(covered), SelectKinds(ListPatterns(rule, "!~")));
    }

    private static List<string> ListPatterns(string rules, params string[] operators) =>
        [
            .. from matcher in KindMatcher().Matches(rules)
            where operators.Contains(matcher.Groups[1].Value)
            from pattern in matcher.Groups[2].Value.Split('|')
            select pattern,
        ];

    private static List<string> SelectKinds(List<string> patterns) =>
        Kinds.FindAll(kind => patterns.Exists(pattern => Matches(kind, pattern)));

    private static bool Matches(string kind, string pattern) => Regex.IsMatch(kind, $"^{pattern}$");

    [GeneratedRegex("""const string \w+ = "(.*)";""")]
    private static partial Regex Constant();

    [GeneratedRegex("""(?:\bKind = |\b(?:Critical|Warning)\(\s*)("[a-z-]+")""")]
    private static partial Regex LiteralKind();

    [GeneratedRegex(@"\bkind(=~?|!~)""(.*?)""")]
    private static partial Regex KindMatcher();
}
