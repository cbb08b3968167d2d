using Praetor.Configuration.Sources;
using Praetor.Model.Protos;
using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class AutoConfigTests
{
    private const string Client = """
        data_dir = "/d"
        auto_config { enabled = true, server_addresses = ["s"] }
        tls { defaults { ca_file = "ca" } }
        """;

    private static readonly AutoConfigValues Values = new()
    {
        PrimaryDatacenter = "main",
        ACL = new()
        {
            Enabled = true,
            DefaultPolicy = "deny",
            TokenTTL = "5s",
            Tokens = new() { Agent = "secret" },
        },
        Gossip = new()
        {
            Encryption = new() { Key = "AAAAAAAAAAAAAAAAAAAAAA==" },
            RetryJoinLAN = { "10.0.0.1:8301" },
        },
        TLS = new() { VerifyServerHostname = true, MinVersion = "tls13" },
    };

    [Fact]
    public void Auto_config_sets_only_the_values_that_local_files_omit()
    {
        var config = Load();
        Assert.Equal(("main", true, "secret"), (config.Node.PrimaryDatacenter, config.Acl.Enabled, config.Acl.Agent));
        Assert.Equal(
            (true, '3', false),
            (config.Tls.Rpc.VerifiesServerName, config.Tls.Rpc.MinorVersionMin, config.Encryption.VerifyIncoming)
        );
    }

    [Fact]
    public void TLS_defaults_in_local_files_also_override_auto_config()
    {
        var config = Load(
            "acl { tokens { agent = \"own\" } }",
            "retry_join = [\"own\"]",
            "tls { defaults { tls_min_version = \"TLSv1_2\" } }"
        );
        Assert.Equal(("own", '2'), (config.Acl.Agent, config.Tls.Rpc.MinorVersionMin));
        Assert.Equal(["own", "10.0.0.1:8301"], config.Join.RetryJoin);
    }

    [Fact]
    public void Agent_never_asks_a_server_that_it_cannot_verify() =>
        Assert.True(
            Load(
                "tls { internal_rpc { verify_outgoing = false, verify_server_hostname = false } }"
            ).Tls.Rpc.VerifiesOutgoing
        );

    private static AgentConfig Load(params string[] pieces)
    {
        var machine = new ScriptedMachine();
        var outcome = AgentConfigLoader.Load(
            new ConfigInput { Fragments = [Client, .. pieces], FromServers = Values },
            machine,
            machine
        );
        return outcome.Config ?? throw new InvalidOperationException(outcome.ErrorText);
    }
}
