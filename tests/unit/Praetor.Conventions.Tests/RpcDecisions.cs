using System.Text.RegularExpressions;
using Xunit;

namespace Praetor.Conventions.Tests;

/// <summary>Decisions use an error's code and a method's declaration, and never their texts (decision 0015).</summary>
public sealed partial class RpcDecisions
{
    private static readonly string[] MayReadErrorTexts =
    [
        "src/Praetor.Model/Rpc/ErrorTextClassifier.cs",
        // This file only copies the accessor ID and the permission from a denial into a log line.
        "src/Praetor.Agent/Audit/DenialLog.cs",
        // These files read HTTP responses, which have no code if the agent runs Consul.
        "src/Praetor.Cli/Running/RequestAdvice.cs",
        "src/Praetor.RestClient/Acl/AclApi.cs",
        "src/Praetor.RestClient/Watches/WatchReader.cs",
    ];

    [Fact]
    public void Only_one_file_matches_on_the_text_of_an_rpc_error()
    {
        var wrong =
            from file in Repository.Files("src", ".cs")
            where !MayReadErrorTexts.Contains(file.Path)
            from match in ErrorTextMatch().Matches(file.Text)
            select $"{file.Path}: {match.Value}; compare RpcError.Code instead";

        Assert.Empty(wrong);
    }

    [Theory]
    [InlineData("result.Error?.Text.Contains(\"leader\")")]
    [InlineData("fault.Text.StartsWith(\"rpc\")")]
    [InlineData("error.Text == \"EOF\"")]
    [InlineData("error is { Text: \"EOF\" }")]
    [InlineData("{ Text: not WellKnownErrors.NoLeader }")]
    [InlineData("text.EndsWith(\n    AclErrors.BootstrapDone")]
    [InlineData("WellKnownErrors.NoLeader => true")]
    [InlineData("error != RpcError.NoLeader")]
    public void Rule_finds_each_way_to_match_on_a_text(string code) => Assert.Matches(ErrorTextMatch(), code);

    [Fact]
    public void No_decision_compares_the_name_of_an_rpc_method()
    {
        var wrong =
            from line in Repository.Lines("src", ".cs")
            where MethodNameMatch().IsMatch(line.Line)
            select $"{line.Place}: declare the property in MethodTraits instead";

        Assert.Empty(wrong);
    }

    [GeneratedRegex(
        """
            ([eE]rror|[dD]enial|[rR]efusal|[rR]ejection|[fF]ailure|[fF]ault|refused|lost|unknown|unreachable)[?!]?\.(Original)?Text
                \s*(\.(Contains|StartsWith|EndsWith|Equals|IndexOf)\( | (==|!=|is|is\ not)\s+["A-Z] | switch)
            | [eE]rror\ is\ (not\ )?\{[^}]*Text:\ (not\ )?"
            | (\.(Contains|StartsWith|EndsWith|Equals|IndexOf)\( | == | != | \b(is|not|or|case|Text:))
                \s*(WellKnown|Acl)Errors\.
            | (WellKnown|Acl)Errors\.\w+\)?\s*(=>|==|!=)
            | (==|!=)\s*RpcError\.
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex ErrorTextMatch();

    [GeneratedRegex(
        """[mM]ethod(\.Name)?( (is|is not|==|!=) |\.(StartsWith|Equals)\()("[A-Z]\w+\.|\w+Methods\.\w+\.Name)"""
    )]
    private static partial Regex MethodNameMatch();
}
