using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class LosslessDecodingTests
{
    private const string Watch = """watches { type = "nodes", handler_type = "http", http_handler_config """;

    [Fact]
    public void Repeated_sections_keep_their_nested_blocks_and_lists()
    {
        var config = ScriptedMachine.Accept(
            "a.hcl",
            """
            acl { tokens { agent = "a" } }
            acl { tokens { default = "d" } }
            http_config { block_endpoints = ["/a"] }
            http_config { block_endpoints = ["/b"] }
            """
        );

        Assert.Equal(("a", "d"), (config.Acl.Agent, config.Acl.DefaultToken));
        Assert.Equal(["/a", "/b"], config.Http.BlockEndpoints);
    }

    [Theory]
    [InlineData("retry_max = 1, Retry_Max = 2", "invalid config key Retry_Max")]
    [InlineData("acl { enabled = true } ACL { enabled = false }", "'ACL.enabled' is also set as 'acl.enabled'")]
    [InlineData("service { enable_tag_override = true, EnableTagOverride = false }", "service.EnableTagOverride")]
    [InlineData("connect { ca_config { private_key_bits = 256, PrivateKeyBits = 384 } }", "are the same key")]
    [InlineData(Watch + """{ path = "http://a", header { a = 5 } } }""", "Expecting a to be a string")]
    [InlineData("ui_config { metrics_proxy { add_headers { value = 5 } } }", "add_headers: value is invalid")]
    public void Value_that_would_be_lost_is_an_error(string text, string error) =>
        Assert.Contains(error, new ScriptedMachine().Load("-dev", "-hcl", text).ErrorText, StringComparison.Ordinal);

    [Fact]
    public void Second_spelling_with_the_same_value_is_accepted() =>
        Assert.Equal(1, ScriptedMachine.Accept("a.hcl", "retry_max = 1, Retry_Max = 1").Join.RetryMax);

    [Fact]
    public void Null_in_a_list_or_a_map_is_an_empty_value()
    {
        var config = ScriptedMachine.Accept(
            "a.json",
            """
            {"node_meta": {"a": null}, "service": {"name": "a", "tags": ["x", null]},
             "check": {"name": "a", "http": "http://a", "interval": "1s", "header": {"a": null}}}
            """
        );

        Assert.Equal("", config.Node.Meta["a"]);
        Assert.Equal(["x", ""], config.Services[0].Tags);
    }

    [Fact]
    public void Escaped_bytes_are_read_as_UTF8() =>
        Assert.Equal("éé", ScriptedMachine.Accept("a.hcl", """node_meta { a = "\xc3\xa9\303\251" }""").Node.Meta["a"]);

    [Fact]
    public void Keys_and_headers_of_a_webhook_ignore_case()
    {
        var config = ScriptedMachine.Accept(
            "a.hcl",
            Watch + """{ Path = "http://a", Method = "M-SEARCH", Header { A = ["1"], a = ["2"] }, typo = 1 } }"""
        );

        var webhook = Assert.Single(config.Watches).Webhook;
        Assert.NotNull(webhook);
        Assert.Equal("M-SEARCH", webhook.Method);
        Assert.Equal(["1", "2"], Assert.Single(webhook.Headers).Value);
        Assert.StartsWith("http_handler_config.typo", Assert.Single(config.Warnings), StringComparison.Ordinal);
    }
}
