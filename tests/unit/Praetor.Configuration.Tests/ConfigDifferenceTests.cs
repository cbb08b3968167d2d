using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class ConfigDifferenceTests
{
    [Fact]
    public void Equal_configurations_have_no_difference()
    {
        const string Text =
            """{"service": {"name": "w", "check": {"ttl": "5s"}}, "dns_config": {"service_ttl": {"*": "1s"}}, "recursors": ["1.1.1.1"]}""";

        var difference = ConfigDifference.Between(
            ScriptedMachine.Accept("a.json", Text),
            ScriptedMachine.Accept("b.json", Text)
        );

        Assert.Empty(difference.ReloadedKeys);
        Assert.Empty(difference.RestartKeys);
    }

    [Fact]
    public void Setting_a_key_to_its_default_is_not_a_difference()
    {
        var difference = ConfigDifference.Between(
            ScriptedMachine.Accept("a.json", "{}"),
            ScriptedMachine.Accept("a.json", """{"log_level": "INFO", "dns_config": {"max_stale": "87600h0m"}}""")
        );

        Assert.Empty(difference.ReloadedKeys);
        Assert.Empty(difference.RestartKeys);
    }

    [Theory]
    [InlineData("""{"dns_config": {"node_ttl": "5s"}}""", "dns_config.node_ttl")]
    [InlineData("""{"log_level": "TRACE"}""", "log_level")]
    [InlineData("""{"service": {"name": "w"}}""", "services")]
    [InlineData("""{"checks": [{"name": "w", "ttl": "5s"}]}""", "checks")]
    [InlineData("""{"node_meta": {"a": "b"}}""", "node_meta")]
    [InlineData("""{"acl": {"tokens": {"default": "x"}}}""", "acl.tokens.default")]
    public void A_change_that_reloads_names_its_key(string text, string key)
    {
        var difference = ConfigDifference.Between(
            ScriptedMachine.Accept("a.json", "{}"),
            ScriptedMachine.Accept("a.json", text)
        );

        Assert.Equal([key], difference.ReloadedKeys);
        Assert.Empty(difference.RestartKeys);
    }

    [Fact]
    public void Change_that_needs_a_restart_is_listed_among_the_restart_keys()
    {
        var difference = ConfigDifference.Between(
            ScriptedMachine.Accept("a.json", """{"ports": {"http": 1}}"""),
            ScriptedMachine.Accept("a.json", """{"ports": {"http": 2}, "datacenter": "x"}""")
        );

        Assert.Empty(difference.ReloadedKeys);
        Assert.Equal(["datacenter", "ports.http"], difference.RestartKeys);
    }

    /// <summary>Bug: with auto_reload_config, an emptied file admitted clients without a certificate.</summary>
    [Theory]
    [InlineData(true, true)]
    [InlineData(false, false)]
    public void Only_a_requested_reload_changes_the_verification_of_clients(bool isAutomatic, bool verifies)
    {
        const string Files = """tls { defaults { ca_file = "c", cert_file = "c", key_file = "k" } }""";
        var running = ScriptedMachine.Accept("a.hcl", Files + "\ntls { https { verify_incoming = true } }");
        var loaded = ScriptedMachine.Accept("a.hcl", Files);

        var config = AgentConfigLoader.Reloaded(running, loaded, new ScriptedMachine(), isAutomatic).Config;

        Assert.Equal(verifies, config?.Tls.Https.VerifiesIncoming);
    }

    /// <summary>
    /// Bug: after a reload the agent wrote its services under a changed node name, and its watches called a port that
    /// was not open.
    /// </summary>
    [Fact]
    public void Keys_that_need_a_restart_keep_their_running_values_at_a_reload()
    {
        var running = ScriptedMachine.Accept(
            "a.hcl",
            """node_name = "old", node_meta { a = "old" }, max_query_time = "1m" """
        );
        var loaded = ScriptedMachine.Accept(
            "a.hcl",
            """node_name = "new", node_meta { a = "new" }, ports { http = 1 }"""
        );

        var config = AgentConfigLoader.Reloaded(running, loaded, new ScriptedMachine(), isAutomatic: false).Config!;

        Assert.Equal(("old", 8500, "new"), (config.Node.Name, config.Ports.Http, config.Node.Meta["a"]));
        Assert.Equal(running.Http.MaxQueryTime, config.Http.MaxQueryTime);
    }
}
