using System.Text.Json;
using System.Text.RegularExpressions;
using Praetor.Foundation.Text;
using Xunit;

namespace Praetor.Templates.Tests.Library;

/// <summary>
/// Goal: the functions give what the originals gave. Method: replays the recordings of consul-template 0.41 that call
/// only pure functions, and <c>go-libraries.jsonl</c>, which has the responses of Sprig 3.2.3, yaml.v2, BurntSushi's
/// TOML 1.2 and go-spew, as Debian 12 builds them.
/// </summary>
public sealed partial class RecordedLibraryTests
{
    [Theory]
    [InlineData("helpers", 40)]
    [InlineData("math", 7)]
    [InlineData("formats", 15)]
    [InlineData("sprig", 50)]
    [InlineData("printing", 6)]
    [InlineData("go-libraries", 200)]
    public void Pure_functions_give_the_recorded_results(string file, int least)
    {
        var cases = File.ReadLines(Path.Combine(AppContext.BaseDirectory, "cases", file + ".jsonl"))
            .Select(static line => JsonSerializer.Deserialize<Case>(line, JsonSerializerOptions.Web))
            .OfType<Case>()
            .Where(static it => !ImpureCall().IsMatch(it.Template))
            .ToArray();

        Assert.InRange(cases.Length, least, int.MaxValue);
        Assert.All(cases, Replay);
    }

    private static void Replay(Case recorded)
    {
        if (recorded.Error is null)
        {
            Assert.Equal(
                recorded.Output,
                GoString.FromBytes(GoString.ToBytes(SampleLibrary.Render(recorded.Template)))
            );
            return;
        }

        // The command adds the words "parse:" and "execute:".
        var message = Assert.Throws<TemplateException>(() => SampleLibrary.Render(recorded.Template)).Message;
        Assert.All(
            recorded.Error.Except(["parse:", "execute:"]),
            part => Assert.Contains(part, message, StringComparison.Ordinal)
        );
    }

    [GeneratedRegex(
        @"[ (](key|keyExists|tree|ls|services?|scratch|env|mustEnv|timestamp|plugin|sockaddr|writeToFile|spew_dump)\b"
    )]
    private static partial Regex ImpureCall();

    private sealed record Case(string Name, string Template, string? Output, string[]? Error);
}
