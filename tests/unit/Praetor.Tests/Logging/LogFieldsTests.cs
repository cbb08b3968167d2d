using Praetor.Logging;
using Xunit;

namespace Praetor.Tests.Logging;

/// <summary>
/// Bug: an unauthenticated client could forge the field <c>from</c> with a quotation mark in its request.
/// </summary>
public sealed class LogFieldsTests
{
    [Theory]
    [InlineData("Failed: error={Value} n=1", "timeout", "Failed: error=timeout n=1")]
    [InlineData("Failed: error={Value}", "", "Failed: error=\"\"")]
    [InlineData("Failed: error={Value}", "a from=x", "Failed: error=\"a from=x\"")]
    [InlineData("Failed: error={Value}", "a\" from=x y=\"", "Failed: error=\"a\\\" from=x y=\\\"\"")]
    [InlineData("Failed: error={Value}", "a\\", "Failed: error=\"a\\\\\"")]
    [InlineData("Failed: error={Value}", "a\n\e[2J", "Failed: error=\"a\\n\\x1b[2J\"")]
    [InlineData("Added: server=\"{Value} (DC: 1)\"", "a\"", "Added: server=\"a\\\" (DC: 1)\"")]
    [InlineData("{Value}: n=1", "the upstream \"db\" failed", "the upstream \"db\" failed: n=1")]
    [InlineData("{Value}: n=1", "a from=x", "\"a from=x\": n=1")]
    [InlineData("{Value}: n=1", "a\"", "\"a\\\"\": n=1")]
    [InlineData("Failed: error={Value}", "{Value}", "Failed: error={Value}")]
    public void Value_cannot_forge_a_field(string template, string value, string expected) =>
        Assert.Equal(expected, Entry(template, value).Text());

    [Fact]
    public void JSON_gets_the_value_without_quotes()
    {
        var (sentence, values) = Entry("Request failed: error={Value}", "a \"b\"").Split();

        Assert.Equal(("Request failed", (object?)"a \"b\""), (sentence, values["error"]));
    }

    private static LogFields Entry(string template, string value) =>
        new("", [new("Value", value), new("{OriginalFormat}", template)]);
}
