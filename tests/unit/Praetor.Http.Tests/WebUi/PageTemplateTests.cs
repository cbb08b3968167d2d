using System.Text.Json.Nodes;
using Praetor.Http.WebUi;
using Xunit;

namespace Praetor.Http.Tests.WebUi;

public sealed class PageTemplateTests
{
    private const string Values = """{"On":true,"Off":false,"A":{"b":"</x>"},"List":["p","q"]}""";

    [Theory]
    [InlineData("a{{.On}}b{{ .A.b }}", "atrueb</x>")]
    [InlineData("{{ jsonEncode .A }}", """{"b":"\u003C/x\u003E"}""")]
    [InlineData("{{if .Off}}1{{if .On}}2{{end}}{{else}}3{{end}}{{if .None}}4{{end}}{{if .On}}5{{else}}6{{end}}", "35")]
    [InlineData("{{ range .List }}[{{.}}]{{ end }}{{range .None}}x{{end}}.", "[p][q].")]
    [InlineData("{{ message }}", null)]
    [InlineData("{{if .On}}", null)]
    [InlineData("{{end}}", null)]
    [InlineData("{{range 1000}}{{range 1000}}{{end}}{{end}}", null)]
    public void Page_is_rendered_only_if_it_is_a_valid_template(string text, string? page) =>
        Assert.Equal(page, PageTemplate.Render(text, JsonNode.Parse(Values)!));

    [Fact]
    public void Nesting_is_limited() =>
        Assert.Null(
            PageTemplate.Render(string.Concat(Enumerable.Repeat("{{if .On}}", 100_000)), JsonNode.Parse(Values)!)
        );
}
