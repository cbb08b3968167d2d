using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

/// <summary>Edge cases of the configuration that Praetor must accept or reject as Consul does.</summary>
public sealed class AcceptanceTests
{
    private const string Bootstrap = "bootstrap = true: do not enable unless necessary";
    private const string BootstrapExpect = "BootstrapExpect is set to 1; this is the same as Bootstrap mode.";

    [Theory]
    [InlineData("-dev -bootstrap-expect=1", BootstrapExpect, Bootstrap)]
    [InlineData("-data-dir=/d -server -bootstrap -bootstrap-expect=1", BootstrapExpect, Bootstrap)]
    [InlineData(
        "-dev -enable-script-checks",
        "using enable-script-checks without ACLs and without allow_write_http_from is DANGEROUS, use enable-local-script-checks instead, see https://www.hashicorp.com/blog/protecting-consul-from-rce-risk-in-specific-configurations/"
    )]
    [InlineData("-dev -enable-script-checks -allow-write-http-from=127.0.0.0/8")]
    [InlineData("-dev -enable-local-script-checks")]
    [InlineData(
        "-dev -https-port=8501",
        "ports.https: no client can connect, because tls.https.cert_file and tls.https.key_file are not set"
    )]
    [InlineData("-dev -grpc-port=8502")]
    [InlineData("-dev -grpc-port=-1 -grpc-tls-port=-1")]
    [InlineData("-dev -data-dir=/d", "data_dir has no effect on where the state is kept: with -dev it is in memory")]
    [InlineData("-dev -hcl=acl{down_policy=\"deny\"}", "acl.down_policy has no effect without acl.enabled")]
    [InlineData("-dev -hcl=acl{down_policy=\"deny\",enabled=true}")]
    [InlineData("-dev -hcl=acl{down_policy=\"extend-cache\"}")]
    [InlineData("-data-dir=/d -retry-join-wan=a", "retry_join_wan has no effect when not running in server mode")]
    [InlineData(
        "-dev -read-replica -segment=",
        "\"segment\" is a Consul Enterprise configuration and will have no effect"
    )]
    [InlineData(
        "-dev -join=a -non-voting-server",
        "The flag '-join' is deprecated. Use '-retry-join' instead.",
        "The flag '-non-voting-server' is deprecated. Use '-read-replica' instead."
    )]
    public void Valid_flags_are_accepted_with_the_expected_warnings(string line, params string[] warnings)
    {
        var outcome = new ScriptedMachine().Load(line.Split(' '));

        Assert.Equal("", outcome.ErrorText);
        Assert.Equal(warnings, outcome.Config!.Warnings);
    }

    [Theory]
    [InlineData("a.json", "")]
    [InlineData("a.json", "\n")]
    [InlineData("a.hcl", "")]
    [InlineData("a.json", """{"acl": {"enabled": false}}""")]
    [InlineData("a.hcl", "acl { enabled = false }")]
    [InlineData(
        "a.json",
        """{"acl_enforce_version_8": true}""",
        "config key \"acl_enforce_version_8\" is deprecated and should be removed"
    )]
    [InlineData(
        "a.hcl",
        """telemetry { prefix_filter = ["+consul.raft", "consul.rpc", ""] }""",
        "Filter rule must begin with either '+' or '-': \"consul.rpc\"",
        "Cannot have empty filter rule in prefix_filter"
    )]
    [InlineData(
        "a.hcl",
        "telemetry { disable_per_tenancy_usage_metrics = true }",
        "telemetry.disable_per_tenancy_usage_metrics = true has no effect in this version of Praetor"
    )]
    [InlineData(
        "a.hcl",
        "auto_encrypt { tls = false, dns_san = [] }, cloud { client_id = \"\" }, read_replica = false"
    )]
    [InlineData(
        "a.hcl",
        "rpc { enable_streaming = true }",
        "rpc.enable_streaming = true has no effect when not running in server mode"
    )]
    [InlineData(
        "a.hcl",
        "server = true, rpc { enable_streaming = false }",
        "use_streaming_backend = true requires rpc.enable_streaming on servers to work properly"
    )]
    [InlineData(
        "a.hcl",
        "acl { default_policy = \"deny\" }",
        "acl.default_policy = \"deny\" applies only to proxies that use xDS, because acl.enabled is not set. Every request to the API is allowed"
    )]
    [InlineData(
        "a.hcl",
        "verify_incoming = true",
        "The 'verify_incoming' field is deprecated. Use the 'tls.defaults.verify_incoming' field instead."
    )]
    [InlineData("a.hcl", "non_voting_server = false")]
    [InlineData("a.hcl", "ui_config { content_path = \"\" }")]
    public void Valid_files_are_accepted_with_the_expected_warnings(string path, string text, params string[] warnings)
    {
        var outcome = new ScriptedMachine().With(path, text).Load("-config-file", path, "-data-dir=/d");

        Assert.Equal("", outcome.ErrorText);
        Assert.Equal(warnings, outcome.Warnings);
    }

    [Theory]
    [InlineData(
        """{"dns_config": {"udp_answer_limit": -1}}""",
        "dns_config.udp_answer_limit cannot be -1. Must be greater than or equal to zero"
    )]
    [InlineData(
        """{"dns_config": {"a_record_limit": -1}}""",
        "dns_config.a_record_limit cannot be -1. Must be greater than or equal to zero"
    )]
    [InlineData(
        """{"tls": {"https": {"verify_server_hostname": true}}}""",
        "verify_server_hostname is only valid in the tls.defaults or tls.internal_rpc stanza"
    )]
    [InlineData("""{"advertise_addr_ipv6": "10.0.0.1"}""", "advertise_addr_ipv6 must be an ipv6 address")]
    [InlineData(
        """{"dns_config": {"soa": {"retry": -1}}}""",
        "dns_config.soa.retry cannot be -1. Must be greater than or equal to zero"
    )]
    [InlineData(
        """{"dns_config": {"service_ttl": {"*": "5"}}}""",
        "1 error occurred:\n\t* dns_config.service_ttl[\"*\"]: invalid duration: \"5\": time: missing unit in duration \"5\"\n\n"
    )]
    public void Invalid_files_are_rejected(string text, string error)
    {
        var outcome = new ScriptedMachine().With("a.json", text).Load("-config-file=a.json", "-data-dir=/d");

        Assert.Equal(error, outcome.ErrorText);
    }

    [Fact]
    public void A_data_directory_that_is_a_file_is_rejected()
    {
        Assert.Equal(
            "data_dir \"/d\" is not a directory",
            new ScriptedMachine().With("/d", "text").Load("-data-dir=/d").ErrorText
        );
    }

    [Fact]
    public void Data_directory_from_before_Consul_0_6_is_rejected()
    {
        Assert.Equal(
            """
            CRITICAL: Deprecated data folder found at "/d/mdb"!
            Consul will refuse to boot with this directory present.
            See https://www.consul.io/docs/upgrade-specific.html for more information.
            """.ReplaceLineEndings("\n"),
            new ScriptedMachine().With("/d/mdb/data.mdb", "").Load("-data-dir=/d").ErrorText
        );
    }

    /// <summary>Bug: these were accepted, and Consul rejects them.</summary>
    [Theory]
    [InlineData("primary_datacenter = \"west coast\"", "primary_datacenter")]
    [InlineData("client_addr = \"unix:///run/a\", ports { dns = -1 }", "client_addr")]
    [InlineData("ui_config { metrics_provider = \"my/graphs\" }", "ui_config.metrics_provider")]
    [InlineData("ui_config { metrics_proxy { path_allowlist = [\"a/b\"] } }", "ui_config.metrics_proxy.path_allowlist")]
    [InlineData(
        "ui_config { metrics_proxy { path_allowlist = [\"/a?b=5\"] } }",
        "ui_config.metrics_proxy.path_allowlist"
    )]
    [InlineData(
        "ui_config { dashboard_url_templates { \"a b\" = \"https://x/\" } }",
        "ui_config.dashboard_url_templates"
    )]
    [InlineData(
        "ui_config { dashboard_url_templates { service = \"ftp://x/\" } }",
        "ui_config.dashboard_url_templates"
    )]
    public void An_invalid_value_is_rejected_under_its_key(string text, string key) =>
        Assert.Equal(key, Assert.Single(new ScriptedMachine().Load("-data-dir=/d", "-hcl", text).Problems).Key);

    [Theory]
    [InlineData("", true)]
    [InlineData("internal_rpc { verify_server_hostname = false }", false)]
    public void TLS_defaults_decide_verify_server_hostname_unless_the_RPC_block_overrides_it(string rpc, bool verifies)
    {
        var tls = ScriptedMachine.Accept("a.hcl", $"tls {{ defaults {{ verify_server_hostname = true }}\n{rpc} }}").Tls;

        Assert.Equal((verifies, verifies), (tls.Rpc.VerifiesServerName, tls.Rpc.VerifiesOutgoing));
        Assert.False(tls.Https.VerifiesOutgoing);
    }
}
