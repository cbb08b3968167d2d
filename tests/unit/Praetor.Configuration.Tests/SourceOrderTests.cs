using Praetor.Foundation.Text;
using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class SourceOrderTests
{
    [Fact]
    public void Later_files_win_over_earlier_ones_and_lists_and_maps_add_up()
    {
        var config = new ScriptedMachine()
            .With("/c/b.json", """{"datacenter": "two", "retry_join": ["b"], "node_meta": {"x": "2", "z": "2"}}""")
            .With("/c/a.hcl", "datacenter = \"one\"\nretry_join = [\"a\"]\nnode_meta { x = \"1\" y = \"1\" }")
            .With("/d.json", """{"dns_config": {"node_ttl": "9s"}, "retry_join": ["d"]}""")
            .Load("-config-dir=/c", "-config-file=/d.json", "-data-dir=/d", "-retry-join=f", "-node-meta=w:0")
            .Config!;

        Assert.Equal("two", config.Node.Datacenter);
        Assert.Equal(["f", "a", "b", "d"], config.Join.RetryJoin);
        Assert.Equal("w=0 x=2 y=1 z=2", string.Join(' ', config.Node.Meta.Select(pair => $"{pair.Key}={pair.Value}")));
        Assert.Equal(GoDuration.FromSeconds(9), config.Dns.NodeTtl);
    }

    [Fact]
    public void Config_files_and_directories_are_read_in_command_line_order()
    {
        var machine = new ScriptedMachine()
            .With("/1.json", """{"datacenter": "one"}""")
            .With("/2.json", """{"datacenter": "two"}""");

        Assert.Equal(
            "one",
            machine.Load("-data-dir=/d", "-config-dir=/2.json", "-config-file=/1.json").Config!.Node.Datacenter
        );
        Assert.Equal(
            "two",
            machine.Load("-data-dir=/d", "-config-file=/1.json", "-config-dir=/2.json").Config!.Node.Datacenter
        );
    }

    [Fact]
    public void Flags_win_over_files_and_fragments_over_flags()
    {
        var machine = new ScriptedMachine().With(
            "/1.json",
            """{"datacenter": "file", "ports": {"http": 1, "dns": 2}}"""
        );

        var config = machine
            .Load(
                "-data-dir=/d",
                "-http-port=3",
                "-datacenter=flag",
                "-hcl",
                "datacenter = \"piece\"",
                "-config-file=/1.json"
            )
            .Config!;

        Assert.Equal("piece", config.Node.Datacenter);
        Assert.Equal(3, config.Ports.Http);
        Assert.Equal(2, config.Ports.Dns);
    }

    [Fact]
    public void Dev_flag_sets_the_development_defaults()
    {
        var config = new ScriptedMachine().Load("-dev").Config!;

        Assert.True(config.DevMode);
        Assert.True(config.Node.Server);
        Assert.True(config.Ui.Enabled);
        Assert.Equal("DEBUG", config.Logging.Level);
        Assert.Equal("127.0.0.1", config.Addresses.Bind.ToString());
        Assert.Equal("127.0.0.1", config.Addresses.Advertise.ToString());
        Assert.Equal(8502, config.Ports.Grpc);
        Assert.Equal(8503, config.Ports.GrpcTls);
        Assert.Equal(1, config.Performance.RaftMultiplier);
        Assert.Equal("machine", config.Node.Name);
        Assert.Equal("127.0.0.1:8500", Assert.Single(config.Addresses.Http).ToString());
    }

    [Fact]
    public void Dev_agent_may_be_a_client_but_may_not_set_bootstrap_expect()
    {
        Assert.False(new ScriptedMachine().Load("-dev", "-server=false").Config!.Node.Server);
        Assert.Equal(
            "'bootstrap_expect > 0' not allowed in dev mode",
            new ScriptedMachine().Load("-dev", "-bootstrap-expect=3").ErrorText
        );
    }

    [Fact]
    public void All_errors_of_all_sources_are_reported_together()
    {
        var outcome = new ScriptedMachine()
            .With("/a.json", """{"ports": {"http": "x"}, "server": 1, "bogus": 1}""")
            .With("/b.hcl", "a b")
            .Load("-config-file=/a.json", "-config-file=/b.hcl", "-config-file=/c.hcl");

        Assert.Equal(
            [
                "failed to parse /a.json: 2 error(s) decoding:\n\n* 'ports.http' expected type 'int', got unconvertible type 'string', value: 'x'\n* 'server' expected type 'bool', got unconvertible type 'float64', value: '1'",
                "failed to parse /a.json: 1 error occurred:\n\t* invalid config key bogus\n\n",
                "failed to parse /b.hcl: At 1:5: key 'a b' expected start of object ('{') or assignment ('=')",
                "config: Open failed on /c.hcl. open /c.hcl: no such file or directory",
            ],
            outcome.Problems.Select(problem => problem.Text)
        );
    }

    [Fact]
    public void Problem_names_the_key_and_the_source_that_set_it_last()
    {
        var outcome = new ScriptedMachine()
            .With("/a.hcl", "datacenter = \"x\"")
            .With("/b.hcl", "performance { raft_multiplier = 2 }\n  datacenter = \"no good\"")
            .Load("-data-dir=/d", "-config-file=/a.hcl", "-config-file=/b.hcl", "-alt-domain=service.x");

        Assert.Equal(
            ["datacenter at /b.hcl:2:3", "alt_domain at -alt-domain"],
            outcome.Problems.Select(problem => $"{problem.Key} at {problem.Source}")
        );
    }

    [Fact]
    public void Files_of_other_kinds_in_a_directory_are_skipped_with_a_warning()
    {
        var outcome = new ScriptedMachine()
            .With("/c/a.json", """{"data_dir": "/d"}""")
            .With("/c/notes.txt", "nothing")
            .Load("-config-dir=/c");

        Assert.Equal(
            ["skipping file /c/notes.txt, extension must be .hcl or .json, or config format must be set"],
            outcome.Config!.Warnings
        );
    }

    /// <summary>Bug: the later file turned the verification off, although no file had the value false.</summary>
    [Fact]
    public void Deprecated_verify_incoming_keeps_an_earlier_setting_for_gRPC()
    {
        var config = new ScriptedMachine()
            .With("/c/a.hcl", """tls { defaults { ca_file = "c", cert_file = "c", key_file = "k" } }""")
            .With("/c/b.hcl", "tls { grpc { verify_incoming = true } }")
            .With("/c/c.hcl", "verify_incoming = true")
            .Load("-config-dir=/c", "-data-dir=/d")
            .Config;

        Assert.True(config?.Tls.Grpc.VerifiesIncoming);
    }

    /// <summary>Bug: a migration turned ACLs off.</summary>
    [Fact]
    public void Old_key_acl_datacenter_wins_over_disabled_ACLs() =>
        Assert.True(
            new ScriptedMachine()
                .Load("-data-dir=/d", "-hcl=acl_datacenter = \"dc1\", acl { enabled = false }")
                .Config?.Acl.Settings.Enabled
        );
}
