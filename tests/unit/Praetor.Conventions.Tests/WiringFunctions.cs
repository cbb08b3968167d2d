using System.Text.RegularExpressions;
using Xunit;

namespace Praetor.Conventions.Tests;

/// <summary>
/// Each new part adds a line to a function that creates or starts the parts, so these grow unless a test stops them.
/// </summary>
public sealed partial class WiringFunctions
{
    private const int LinesMax = 60;

    [Fact]
    public void Function_that_connects_parts_has_at_most_60_lines()
    {
        var wrong =
            from file in Repository.Files("src", ".cs")
            where WiringFile().IsMatch(file.Path)
            from Match member in Member().Matches(file.Text)
            let lines = member.ValueSpan.TrimEnd().Count('\n') + 1
            where lines > LinesMax
            select $"{lines} lines in {Path.GetFileName(file.Path)}: {member.Groups[1].Value}";

        Assert.Empty(wrong);
    }

    [GeneratedRegex(@"/(Composition/|Server(Core|Features)\.|\w+Feature\.|PraetorServer\.|LocalAgent\.|HttpApi\.)")]
    private static partial Regex WiringFile();

    // As the formatter writes it: the first line, then brackets, empty lines and lines that are indented more.
    [GeneratedRegex(@"^    ((?:public|internal|private) .*\(.*)\n(?:(?:    [ {})].*)?\n)*", RegexOptions.Multiline)]
    private static partial Regex Member();
}
