using System.Diagnostics;
using System.Text.Json;
using Praetor.Foundation.Text;
using Praetor.TestKit;
using Xunit;

namespace Praetor.Templates.Tests.BesideGo;

/// <summary>
/// Goal: a template gives the same bytes as in Go, and fails where it fails there, in parsing or in executing. Method:
/// <c>templates.go</c> generates templates and executes them with Debian's Go. The texts of errors are not compared:
/// many have changed since Go 1.19.
/// </summary>
[Trait("Needs", "Go")]
public sealed class GeneratedTemplateTests
{
    [Fact]
    public async Task Generated_templates_give_the_output_of_Go()
    {
        var count = Effort.IsFull ? 500_000 : 20_000;
        var start = new ProcessStartInfo(
            "/usr/lib/go-1.19/bin/go",
            ["run", Path.Combine(AppContext.BaseDirectory, "templates.go"), $"{TestSeeds.Shift(1)}", $"{count}"]
        )
        {
            RedirectStandardOutput = true,
            Environment = { ["GO111MODULE"] = "off", ["GOFLAGS"] = "" },
        };
        using var go = Process.Start(start)!; // Null only for a shell's process.
        var (differences, succeeded) = (new List<string>(), 0);
        while (await go.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken) is { } line)
        {
            var (text, output, error) = JsonSerializer.Deserialize<GoResult>(line)!; // It prints objects.
            var expected = error.Length > 0 ? Classify(GoString.FromBytes(error)) : GoString.FromBytes(output);
            var (actual, message) = Execute(text);
            succeeded += error.Length == 0 ? 1 : 0;
            if (GoString.Compare(expected, actual) != 0)
            {
                differences.Add(
                    $"{text}\n  Go:      {GoQuote.Quote(expected)} {GoString.FromBytes(error)}\n  Praetor: {GoQuote.Quote(actual)} {message}"
                );
            }
        }

        Assert.InRange(succeeded, count / 4, count);
        Assert.True(
            differences.Count == 0,
            $"{differences.Count} differ:\n" + string.Join('\n', differences.OrderBy(static it => it.Length).Take(25))
        );
    }

    private static (string Result, string Message) Execute(string text)
    {
        try
        {
            return (SampleData.Render(text), "");
        }
        catch (TemplateException failure)
        {
            return (Classify(failure.Message), failure.Message);
        }
    }

    private static string Classify(string error) =>
        error.Contains(": executing ", StringComparison.Ordinal) ? "fails in executing" : "fails in parsing";

    private sealed record GoResult(string Text, byte[] Output, byte[] Error);
}
