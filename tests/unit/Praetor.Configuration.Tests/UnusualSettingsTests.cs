using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class UnusualSettingsTests
{
    [Theory]
    [InlineData("client_addr = \"\"", "client_addr is empty")]
    [InlineData("locality { zone = \"a\" }", "locality.zone has no effect")]
    [InlineData("tls { https { cert_file = \"a\" } }", "tls.https loads no certificate")]
    [InlineData("tls { grpc { cert_file = \"a\", key_file = \"b\" } } ports { grpc = 8502 }", "ports.grpc does not")]
    public void Incomplete_setting_causes_a_warning(string text, string warning) =>
        Assert.StartsWith(
            warning,
            Assert.Single(ScriptedMachine.Accept("a.hcl", text).Warnings),
            StringComparison.Ordinal
        );

    [Fact]
    public void Empty_addresses_and_spaces_around_networks_are_dropped()
    {
        var config = ScriptedMachine.Accept(
            "a.hcl",
            """primary_gateways = [""], retry_join = [""], serf_lan_allowed_cidrs = [" 10.0.0.0/8"]"""
        );

        Assert.Empty(config.Join.PrimaryGateways);
        Assert.Empty(config.Join.RetryJoin);
        Assert.Single(config.Addresses.SerfLanAllowed);
    }

    [Theory]
    [InlineData("-dev", "-ui-dir=/ui")]
    [InlineData("-hcl=ui_config { enabled = false }", "-hcl=ui = true")]
    public void Built_in_web_UI_stays_off(string first, string second) =>
        Assert.False(new ScriptedMachine().Load("-data-dir=/d", first, second).Config?.Ui.Enabled);

    [Fact]
    public void Escaped_slash_in_the_allowlist_of_the_metrics_proxy_is_rejected() =>
        Assert.Contains(
            "is not an absolute path",
            new ScriptedMachine()
                .Load("-dev", """-hcl=ui_config { metrics_proxy { path_allowlist = ["/a%2fb"] } }""")
                .ErrorText,
            StringComparison.Ordinal
        );

    /// <summary>Bug: these values passed the validation, and the agent then crashed or could not join.</summary>
    [Theory]
    [InlineData("domain", "a..b", 1)]
    [InlineData("alt_domain", "a", 64)]
    [InlineData("datacenter", "a", 480)]
    [InlineData("node_name", "a", 600)]
    [InlineData("node_id", " 11111111-2222-3333-4444-555555555555", 1)]
    public void Name_that_the_agent_cannot_use_is_rejected(string key, string text, int repetitions)
    {
        var machine = new ScriptedMachine().With(
            "/a.hcl",
            $"{key} = \"{string.Concat(Enumerable.Repeat(text, repetitions))}\""
        );

        Assert.Null(machine.Load("-data-dir=/d", "-config-file=/a.hcl").Config);
    }

    [Theory]
    [InlineData("first_usable", "10.0.0.1 fe80::")]
    [InlineData("last_usable", "10.0.0.254 fe80::ffff:ffff:ffff:ffff")]
    [InlineData("netmask", "255.255.255.0 ffff:ffff:ffff:ffff::")]
    public void Address_template_describes_the_network(string attribute, string expected)
    {
        var text =
            $$$"""retry_join = ["{{ GetAllInterfaces | include `name` `eth0` | join `{{{attribute}}}` ` ` }}"]""";

        Assert.Equal(expected, string.Join(' ', ScriptedMachine.Accept("a.hcl", text).Join.RetryJoin));
    }
}
