using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Praetor.Foundation.Limits;
using Xunit;

namespace Praetor.Foundation.Tests.Limits;

public sealed partial class SizeLimitsTests
{
    private const string Introduction = """
        # Size limits

        This page is generated. Do not edit it by hand.

        Praetor rejects a request or an object that exceeds one of these limits. The limits depend on neither memory nor load, so a retry does not help.
        You can change only the limits that name a setting. Sizes refer to the encoded form, in which text is UTF-8.

        """;

    private const string Footer = """

        The compatibility pages list further limits of [ACLs and transactions](../compatibility/access-control.md#limits), [the HTTP API](../compatibility/http.md#limits) and [xDS](../compatibility/xds.md#limits).

        For contributors: edit `SizeLimits.cs`, then run `PRAETOR_WRITE_DOCS=1 dotnet run --project tests/unit/Praetor.Foundation.Tests`.

        """;

    [Fact]
    public void Reference_page_matches_the_table()
    {
        var path = Path.Combine(Root(), "docs/reference/limits.md");
        var page = RenderPage(File.ReadAllText(Path.Combine(Root(), "src/Praetor.Foundation/Limits/SizeLimits.cs")));
        if (Environment.GetEnvironmentVariable("PRAETOR_WRITE_DOCS") == "1")
        {
            File.WriteAllText(path, page);
        }

        Assert.True(File.ReadAllText(path) == page, $"{path} is stale: run with PRAETOR_WRITE_DOCS=1");
    }

    [Fact]
    public void Rejection_is_counted()
    {
        var before = Rejections.GetTotal(RejectionReason.SizeLimit);

        Assert.Equal("too large", SizeLimits.Reject("too large"));

        // Other tests can count at the same time.
        Assert.True(Rejections.GetTotal(RejectionReason.SizeLimit) > before);
    }

    private static string RenderPage(string source)
    {
        var page = new StringBuilder(Introduction);
        var section = typeof(SizeLimits);
        foreach (Match member in DocumentedMember().Matches(source))
        {
            var name = member.Groups["name"].Value;
            var summary = string.Join(' ', member.Groups["line"].Captures.Select(static it => it.Value));
            var text = Tag().Replace(summary, static it => it.Groups[1].Value == "c" ? "`" : "").Trim();
            if (typeof(SizeLimits).GetNestedType(name) is { } nested)
            {
                section = nested;
                var title = InnerCapital().Replace(name, static it => $" {char.ToLowerInvariant(it.Value[0])}");
                page.Append(
                    CultureInfo.InvariantCulture,
                    $"\n## {title}\n\n{text}\n\n| What is limited | Limit |\n| --- | --- |\n"
                );
            }
            else
            {
                Assert.True(text.Length > 0, $"{name} has no summary");
                var value = Assert.IsType<int>(section.GetField(name)?.GetRawConstantValue());
                page.Append(CultureInfo.InvariantCulture, $"| {text} | {Format(name, value)} |\n");
            }
        }

        return page.Append(Footer).ToString();
    }

    private static string Format(string name, int value) =>
        value switch
        {
            _ when !name.EndsWith("Bytes", StringComparison.Ordinal) => value.ToString(
                "N0",
                CultureInfo.InvariantCulture
            ),
            _ when value % (1 << 20) == 0 => $"{value >> 20} MiB",
            _ when value % (1 << 10) == 0 => $"{value >> 10} KiB",
            _ => $"{value} bytes",
        };

    private static string Root()
    {
        var directory = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(directory.FullName, "Praetor.slnx")))
        {
            directory = directory.Parent ?? throw new DirectoryNotFoundException("no Praetor.slnx above the tests");
        }

        return directory.FullName;
    }

    [GeneratedRegex(@"(?: +/// (?<line>.*)\n)* +public (?:static class|const \w+) (?<name>\w+)")]
    private static partial Regex DocumentedMember();

    [GeneratedRegex(@"</?(\w+)>")]
    private static partial Regex Tag();

    [GeneratedRegex(@"\B[A-Z]")]
    private static partial Regex InnerCapital();
}
