using Praetor.Renderer.Commands;
using Praetor.Renderer.Settings;
using Xunit;

namespace Praetor.Renderer.Tests;

public sealed class CommandSettingsTests
{
    /// <summary>Bug: no filter hid the ACL token.</summary>
    [Theory]
    [InlineData("", "CONSUL_HTTP_ADDR CONSUL_HTTP_AUTH CONSUL_HTTP_TOKEN")]
    [InlineData("pristine = true", "CONSUL_HTTP_ADDR")]
    [InlineData("""allowlist = ["*_AUTH"]""", "CONSUL_HTTP_ADDR CONSUL_HTTP_AUTH")]
    [InlineData("""denylist = ["*_TOKEN"]""", "CONSUL_HTTP_ADDR CONSUL_HTTP_AUTH")]
    [InlineData("""pristine = true custom = ["CONSUL_HTTP_TOKEN=own"]""", "CONSUL_HTTP_ADDR CONSUL_HTTP_TOKEN")]
    public void Filters_apply_to_the_exported_credentials(string filter, string names)
    {
        var command = new CommandSettings(["app"], TimeSpan.Zero, SettingFile.Read($"exec {{ env {{ {filter} }} }}"));
        var exported = "CONSUL_HTTP_ADDR CONSUL_HTTP_AUTH CONSUL_HTTP_TOKEN".Split(' ').ToDictionary(static it => it);
        var variables = new SortedDictionary<string, string?>(StringComparer.Ordinal);

        command.Apply(variables, exported);

        Assert.Equal(names, string.Join(' ', variables.Keys));
    }
}
