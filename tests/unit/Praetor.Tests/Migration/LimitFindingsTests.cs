using Xunit;

namespace Praetor.Tests.Migration;

public sealed class LimitFindingsTests : IDisposable
{
    private readonly PreparedConsul _consul = new();

    public void Dispose() => _consul.Dispose();

    [Theory]
    [InlineData("Services", "ID", "service")]
    [InlineData("Checks", "CheckID", "check")]
    public async Task Long_ID_would_break(string list, string field, string kind)
    {
        var id = new string('a', 1100);
        _consul.With("/v1/internal/ui/nodes", $$"""[{"Node":"s1","{{list}}":[{"{{field}}":"{{id}}"}]}]""");

        (await _consul.CheckAsync()).AssertOnly(
            "would-break",
            $"{kind} \"{id[..80]}...\" on node \"s1\"",
            "1024 bytes"
        );
    }

    [Fact]
    public async Task Port_beyond_32_bits_would_break()
    {
        _consul.With("/v1/internal/ui/nodes", """[{"Node":"s1","Services":[{"ID":"web","Port":4294967296}]}]""");

        (await _consul.CheckAsync()).AssertOnly("would-break", "service \"web\" on node \"s1\"", "32 bits");
    }

    [Fact]
    public async Task Deeply_nested_splitters_would_break()
    {
        var splitters = Enumerable
            .Range(0, 101)
            .Select(static it => $$"""{"Name":"s{{it}}","Splits":[{"Weight":100,"Service":"s{{it + 1}}"}]}""");
        _consul
            .WithEntry("proxy-defaults", "global", """ "Config":{"protocol":"http"} """)
            .With("/v1/config/service-splitter", $"[{string.Join(',', splitters)}]");

        (await _consul.CheckAsync()).AssertOnly("would-break", "discovery chain \"s0\"", "more than 100 splitters");
    }

    [Fact]
    public async Task Query_template_with_a_fraction_would_break()
    {
        _consul.With(
            "/v1/query",
            """
            [{"Name":"a","Token":"s3cr3t","Template":{"Type":"name_prefix_match"},"Service":{"Service":"v${1.5}"}},
             {"Name":"b","Template":{"Type":"name_prefix_match"},"Service":{"Service":"${name.suffix}"}},
             {"Name":"c","Template":{"Type":""},"Service":{"Service":"v${1.5}"}}]
            """
        );

        (await _consul.CheckAsync()).AssertOnly("would-break", "prepared query template \"a\"", "decimal fractions");
    }
}
