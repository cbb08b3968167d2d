using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class WatchTests
{
    [Theory]
    [InlineData(
        "a.json",
        """{"watches": [{"type": "key", "key": "a/b", "args": ["/bin/x", "1"], "token": "t", "stale": true}]}"""
    )]
    [InlineData(
        "a.hcl",
        """watches = [{ type = "key", key = "a/b", args = ["/bin/x", "1"], token = "t", stale = true }]"""
    )]
    [InlineData(
        "a.hcl",
        "watches { type = \"key\"\n key = \"a/b\"\n args = [\"/bin/x\", \"1\"]\n token = \"t\"\n stale = true }"
    )]
    public void A_watch_reads_the_same_from_both_formats(string file, string text)
    {
        var watch = Assert.Single(ScriptedMachine.Accept(file, text).Watches);

        Assert.Equal(("key", "a/b", "t", true), (watch.Query.Type, watch.Query.Key, watch.Token, watch.AllowsStale));
        Assert.Equal(["/bin/x", "1"], watch.Command);
        Assert.False(watch.UsesShell);
    }

    [Fact]
    public void Handler_given_as_one_string_runs_in_the_shell()
    {
        var watch = Assert.Single(
            ScriptedMachine
                .Accept(
                    "a.json",
                    """{"watches": [{"type": "service", "service": "web", "tag": ["a", "b"], "handler": "x > y"}]}"""
                )
                .Watches
        );

        Assert.Equal(["x > y"], watch.Command);
        Assert.True(watch.UsesShell);
        Assert.Equal(["a", "b"], watch.Query.Tags);
    }

    [Theory]
    [InlineData(
        "a.json",
        """
            {"watches": [{"type": "nodes", "handler_type": "http", "http_handler_config": {"path": "https://hook/x", "method": "PUT",
              "timeout": "3s", "header": {"X-A": ["1", "2"]}, "tls_skip_verify": true}}]}
            """
    )]
    [InlineData(
        "a.hcl",
        """
            watches = [{
              type = "nodes"
              handler_type = "http"
              http_handler_config {
                path = "https://hook/x"
                method = "PUT"
                timeout = "3s"
                header { X-A = ["1", "2"] }
                tls_skip_verify = true
              }
            }]
            """
    )]
    public void A_handler_may_be_a_URL(string file, string text)
    {
        var webhook = Assert.Single(ScriptedMachine.Accept(file, text).Watches).Webhook!;

        Assert.Equal("https://hook/x", webhook.Url);
        Assert.Equal(
            ("PUT", TimeSpan.FromSeconds(3), true),
            (webhook.Method, webhook.Timeout, webhook.SkipsCertificateCheck)
        );
        Assert.Equal(["1", "2"], webhook.Headers["X-A"]);
    }

    [Theory]
    [InlineData("{}", "Must define a watch handler")]
    [InlineData("""{"args": ["x"]}""", "Watch type must be specified")]
    [InlineData("""{"args": ["x"], "type": "bogus"}""", "Unsupported watch type: bogus")]
    [InlineData("""{"args": ["x"], "type": "key"}""", "Must specify a single key to watch")]
    [InlineData("""{"args": ["x"], "type": "key", "key": 5}""", "Expecting key to be a string")]
    [InlineData(
        """{"args": ["x"], "type": "key", "key": "a", "prefix": "b", "name": "c"}""",
        "Invalid parameters: [name prefix]"
    )]
    [InlineData(
        """{"args": ["x"], "type": "checks", "service": "a", "state": "b"}""",
        "Cannot specify service and state"
    )]
    [InlineData("""{"args": ["x"], "handler": "y", "type": "nodes"}""", "Only one of args and handler are allowed")]
    [InlineData("""{"args": ["x"], "type": "agent_service"}""", "Must specify a single service_id to watch")]
    [InlineData("""{"type": "nodes", "handler_type": "x"}""", "Handler type 'x' not recognized")]
    [InlineData(
        """{"type": "nodes", "handler_type": "http"}""",
        "Handler type 'http' requires 'http_handler_config' to be set"
    )]
    [InlineData(
        """{"type": "nodes", "handler_type": "http", "http_handler_config": {}}""",
        "Failed to parse 'http_handler_config': Requires 'path' to be set"
    )]
    [InlineData(
        """{"type": "nodes", "handler_type": "http", "http_handler_config": {"path": "http://h", "timeout": "x"}}""",
        "Failed to parse 'http_handler_config': time: invalid duration \"x\""
    )]
    public void An_invalid_watch_is_rejected(string watch, string error)
    {
        var outcome = new ScriptedMachine()
            .With("a.json", $$"""{"data_dir": "/d", "watches": [{{watch}}]}""")
            .Load("-config-file", "a.json");

        Assert.Equal($"watches[0]: {error}", outcome.ErrorText);
    }

    [Fact]
    public void A_watch_needs_a_listener_to_read_from()
    {
        var outcome = new ScriptedMachine()
            .With(
                "a.json",
                """{"data_dir": "/d", "ports": {"http": -1}, "watches": [{"type": "nodes", "args": ["x"]}]}"""
            )
            .Load("-config-file", "a.json");

        Assert.Equal("watches need an HTTP or HTTPS listener of the agent", outcome.ErrorText);
    }

    /// <summary>Bug: the agent did not start with these, and Consul does.</summary>
    [Theory]
    [InlineData(
        """type = "nodes", handler_type = "http", http_handler_config { path = "localhost:8008/x" }""",
        "http_handler_config.path"
    )]
    [InlineData(
        """type = "nodes", handler_type = "http", http_handler_config { path = "10.0.0.1:8008/x" }""",
        "http_handler_config.path"
    )]
    [InlineData(
        """type = "nodes", handler_type = "http", http_handler_config { path = "/x" }""",
        "http_handler_config.path"
    )]
    [InlineData(
        """type = "nodes", handler_type = "http", http_handler_config { path = "http://h", method = "P T" }""",
        "http_handler_config.method"
    )]
    public void A_watch_that_cannot_call_its_handler_is_omitted_with_a_warning(string watch, string reason)
    {
        var config = ScriptedMachine.Accept("a.hcl", $"watches = [{{ {watch} }}]");

        Assert.Empty(config.Watches);
        Assert.StartsWith(
            $"watches[0] has no effect: {reason}",
            Assert.Single(config.Warnings),
            StringComparison.Ordinal
        );
    }
}
