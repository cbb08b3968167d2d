using Praetor.Templates;
using Xunit;

namespace Praetor.Registrator.Tests;

public sealed class TagTemplateTests
{
    [Theory]
    [InlineData("{{ strSlice .Name 1 }} {{ strSlice .Name 1 99 }} {{ strSlice .Name 4 2 }}", "named named ")]
    [InlineData("{{ sIndex 0 .Args }} {{ sIndex -2 .Args }} {{ sIndex 9 .Args }}", "-f -h /")]
    [InlineData("{{ mIndex `absent` .Config.Labels }}|{{ sIndex 0 .Config.Entrypoint }}", "|")]
    [InlineData("{{ replace 1 `a` `o` `banana` }} {{ replace -1 `a` `o` `banana` | toUpper }}", "bonana BONONO")]
    [InlineData("{{ split `:` .Config.Image | join `,` }}", "tiny,1")]
    [InlineData("{{ matchFirstElement `^SERVICE_R` .Config.Env | toLower }}", "service_region=north")]
    [InlineData("{{ matchAllElements `^-` .Args | join `` }}", "-f-h")]
    [InlineData("{{ jsonParse (httpGet `http://meta/zone`) `a::b` }}", "north")]
    [InlineData("{{ if eq .State.ExitCode 0 }}{{ .NetworkSettings.IPPrefixLen }}{{ end }}", "16")]
    public async Task Function_gives_its_result(string text, string tags) =>
        Assert.Equal(tags, await ExecuteAsync(text));

    [Fact]
    public Task HTTP_error_page_is_not_used_as_a_tag() =>
        Assert.ThrowsAsync<IOException>(() => ExecuteAsync("{{ httpGet `http://meta/other` }}"));

    [Theory]
    [InlineData("{{ range $at := 99 }}{{ httpGet (printf `http://meta/zone?%d` $at) }}{{ end }}")]
    [InlineData("{{ httpGet `file:///etc/passwd` }}")]
    [InlineData("{{ jsonParse `{` `a` }}")]
    [InlineData("{{ matchFirstElement `(` .Args }}")]
    public Task Bad_argument_fails_the_template(string text) =>
        Assert.ThrowsAsync<TemplateException>(() => ExecuteAsync(text));

    private static Task<string> ExecuteAsync(string text) =>
        new TagTemplate(text).ExecuteAsync(
            Scene.ToEngineJson(Scene.Recorded["named"]["inspect"]!),
            new FakeWeb(),
            default
        );
}
