using System.Text.RegularExpressions;
using Xunit;

namespace Praetor.Conventions.Tests;

/// <summary>A method's name says what the method does. A name such as <c>KeyOf</c> says only what it returns.</summary>
public sealed partial class MethodNames
{
    [Theory]
    [InlineData("src")]
    [InlineData("tests")]
    [InlineData("bench")]
    [InlineData("packages")]
    [InlineData("samples")]
    public void No_method_is_named_with_Of(string directory)
    {
        var wrong =
            from line in Repository.Lines(directory, ".cs")
            where !line.Place.Contains($"/{nameof(MethodNames)}.cs:", StringComparison.Ordinal)
            from Match found in Declaration().Matches(line.Line)
            select $"{line.Place}: give {found.Groups["name"]} a verb, such as Parse, Format, Find, Build or Compute";

        Assert.Empty(wrong);
    }

    [Theory]
    [InlineData("    private static string KeyOf(string name) =>", true)]
    [InlineData("    public static List<Finding>? Of(", true)]
    [InlineData("    int[] OfKind<T>(T kind);", true)]
    [InlineData("    private async Task<(int, string)> ResultOfAsync(", true)]
    [InlineData("    private int IndexOf(string key) =>", false)]
    [InlineData("    var found = items.OfType<string>();", false)]
    [InlineData("    internal sealed record AnyOf(Part[] Parts);", false)]
    [InlineData("    private int Offset(int index) =>", false)]
    public void Rule_recognizes_declarations_and_allows_the_idioms_of_dotnet(string line, bool isWrong) =>
        Assert.Equal(isWrong, Declaration().IsMatch(line));

    // The name follows a return type. As in .NET, IndexOf and LastIndexOf return the position of an item.
    [GeneratedRegex(
        @"(?<=[\w>\])?] )(?<!\b(record|new|return|await|in|or|is) |=> )(?!(Last)?IndexOf\b)"
            + @"(?<name>Of([A-Z]\w*)?|[A-Z]\w*Of(Async|Locked)?)(<[\w, ]+>)?\("
    )]
    private static partial Regex Declaration();
}
