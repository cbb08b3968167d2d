using Praetor.Renderer.Passes;
using Praetor.Templates;
using Xunit;

namespace Praetor.Renderer.Tests;

public sealed class ErrorTextTests
{
    /// <summary>
    /// Bug: secrets were replaced first, which could remove the quotes or the words by which derived values were then
    /// found.
    /// </summary>
    [Theory]
    [InlineData("cannot parse hunter2 as \"int\"", "hunter2", "cannot parse [redacted] as \"int\"")]
    [InlineData("parsing \"HUNTER2\": no", "hunter2", "parsing \"[redacted]\": no")]
    [InlineData("parsing \"HUNTER2\": no", "\"", "parsing [redacted]: no")]
    [InlineData("can't iterate over HUNTER2", "v", "can't iterate o[redacted]er [redacted]")]
    [InlineData(
        "error parsing regexp: missing ): `HUN`\"T\"2(`",
        "hunter2",
        "error parsing regexp: missing ): `[redacted]`"
    )]
    [InlineData("error calling sprig_fail: \"A\" HUNTER2", "hunter2", "error calling sprig_fail: [redacted]")]
    [InlineData("error calling sprig_fail: int", "hunter2", "error calling sprig_fail: int")]
    [InlineData("parsing \"public\": no", "", "parsing \"public\": no")]
    public void Error_shows_neither_a_secret_nor_a_value_derived_from_one(string cause, string secret, string shown) =>
        Assert.Equal(
            $"in: execute: at <f \"int\">: {shown}",
            ErrorText.Format("in", "execute", new TemplateException($"at <f \"int\">: {cause}"), [secret])
        );
}
