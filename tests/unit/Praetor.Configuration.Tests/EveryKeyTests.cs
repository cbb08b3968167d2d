using System.Text.Json;
using System.Text.Json.Nodes;
using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.TestKit.Configuration;
using Praetor.TestKit.Documentation;
using Xunit;

namespace Praetor.Configuration.Tests;

/// <summary>Walks the table of all of Consul's configuration keys (config-keys.tsv: path, Go type, note).</summary>
public sealed class EveryKeyTests
{
    private static readonly string[] Files = ["a.json", "a.hcl"];

    public static TheoryData<string> Paths => [.. Samples().Select(sample => sample.Path)];

    [Theory]
    [MemberData(nameof(Paths))]
    public void Every_config_key_of_Consul_is_read_from_JSON_and_HCL_into_the_configuration(string path)
    {
        var sample = Samples().Single(sample => sample.Path == path);
        var without = ConfigText.Format(Load("a.json", sample.Base()).Config!);
        var outcomes = Files.Select(file => Load(file, sample.Document())).ToList();

        if (GetRejection(path) is { } rejection)
        {
            Assert.All(outcomes, outcome => Assert.Equal(rejection, outcome.ErrorText));
            return;
        }

        Assert.All(outcomes, outcome => Assert.Equal("", outcome.ErrorText));
        var shown = outcomes.Select(outcome => ConfigText.Format(outcome.Config!)).Distinct();
        var with = Assert.Single(shown);
        var warnings = outcomes.SelectMany(outcome => outcome.Warnings).ToList();
        switch (sample.Note.Split(' '))
        {
            // Read replicas work here, see docs/compatibility/.
            case ["enterprise"] when path != "read_replica":
                Assert.Equal(
                    2,
                    warnings.Count(warning => warning.EndsWith("will have no effect", StringComparison.Ordinal))
                );
                break;
            case ["internal"]:
                Assert.Equal(without, with);
                break;
            case ["ignored"]:
                Assert.Equal(
                    2,
                    warnings.Count(warning => warning.Contains("is deprecated and", StringComparison.Ordinal))
                );
                break;
            case ["deprecated", var replacement]:
                Assert.NotEqual(without, with);
                Assert.Equal(
                    2,
                    warnings.Count(warning =>
                        warning == $"The '{path}' field is deprecated. Use the '{replacement}' field instead."
                    )
                );
                break;
            default:
                Assert.True(without != with || NeverShown(path), $"{path} has landed nowhere");
                break;
        }
    }

    [Theory]
    [InlineData("raft_prevote_disabled = true", "raft_prevote_disabled = true")]
    [InlineData("telemetry { certificate { enabled = true, warning_threshold_days = 20 } }", "telemetry.certificate")]
    public void Setting_of_a_later_release_only_causes_a_warning(string text, string setting)
    {
        var outcome = new ScriptedMachine().Load(["-data-dir=/d", "-hcl", text]);

        Assert.Equal("", outcome.ErrorText);
        Assert.Contains($"{setting} has no effect in this version of Praetor", outcome.Warnings);
    }

    /// <summary>
    /// Bug: some eighty keys were accepted and ignored. Each key is set on a client and on a server. Unless the agent
    /// rejects it, it either warns that the key has no effect, or the key is declared to have one on such an agent and
    /// changes the settings of one of the agent's parts.
    /// </summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Every_accepted_key_has_an_effect_or_a_warning(bool isServer)
    {
        var samples = Samples().Where(sample => sample.Path != "server").ToList();
        // The keys that Consul's table lacks. Those of the audit log work only together: see AuditConfigTests.
        samples.AddRange([
            .. from key in AgentKeys.Schema.Keys
            where key != NodeKeys.Server && !key.Path.StartsWith("audit.", StringComparison.Ordinal)
            where !samples.Exists(sample => Covers(key, sample.Path))
            select new KeySample(
                key.Path,
                key is ConfigKey<bool> ? "bool"
                    : key.Collects ? "[]string"
                    : "string",
                ""
            ),
        ]);
        string[] role = [$"-server={isServer}"];
        Assert.All(
            samples,
            sample =>
            {
                if (Load("a.json", sample.Document(), role).Config is not { } config)
                {
                    return;
                }

                var key = AgentKeys.Schema.Keys.First(key => Covers(key, sample.Path));
                var isObeyed =
                    key is { Effect: KeyEffect.Yes, Standing: not KeyStanding.Internal }
                    && key.Side != (isServer ? ConfigSide.Client : ConfigSide.Server);
                var isWarnedOf = config.Warnings.Any(warning =>
                    warning.Contains(key.Path, StringComparison.Ordinal)
                    && (
                        key.Standing == KeyStanding.Deprecated
                        || warning.Contains("no effect", StringComparison.Ordinal)
                    )
                );
                var without = Load("a.json", sample.Base(), role).Config!;
                var isUsed = ConfigText.FormatSettings(config) != ConfigText.FormatSettings(without);
                Assert.True(isWarnedOf || (isObeyed && (isUsed || IsDefaultOfRole(key.Path, isServer))), sample.Path);
            }
        );
    }

    [Fact]
    public void No_key_is_declared_that_Consul_does_not_have()
    {
        var known = Samples().Select(sample => sample.Path).ToList();

        Assert.All(
            AgentKeys.Schema.Keys,
            key =>
                Assert.True(
                    known.Exists(path => Covers(key, path))
                        || key.Path.Split('.')[0] is "audit" or "backups" or "journal" or "machines"
                        || key.Path
                            is "cloud.node_id"
                                or "cloud.node_name"
                                or "acl_enforce_version_8"
                                or "performance.share_reads"
                                or "limits.queue_timeout"
                                or "limits.state_max_size_mb"
                                or "disable_kv_key_validation"
                                or "raft_prevote_disabled"
                                or "connect.virtual_ip_cidr_v4"
                                or "connect.virtual_ip_cidr_v6"
                                or "federation_state_anti_entropy_sync_interval"
                                or "reporting.snapshot_retention_time"
                                or "telemetry.certificate"
                                or "enable_xds_load_balancing"
                                or "performance.enable_xds_load_balancing"
                                or "http_config.read_header_timeout"
                                or "http_config.read_timeout"
                                or "http_config.write_timeout"
                                or "http_config.idle_timeout"
                                or "http_config.allowed_hosts",
                    key.Path
                )
        );
    }

    /// <summary>Bug: Consul did not start after the operator had removed the keys that the guide named.</summary>
    [Fact]
    public void Rollback_guide_names_every_key_that_Consul_rejects()
    {
        // The table of keys is from Consul 1.20. Consul 1.16.4 has rejected these three.
        string[] newer = ["default_intention_policy", "acl.tokens.dns", "limits.grpc_max_conns_per_client"];
        string[] unlisted = ["cloud.node_id", "cloud.node_name", "acl_enforce_version_8"];
        var known = Samples().Select(sample => sample.Path).Except(newer).Concat(unlisted).ToList();
        var text =
            Section("howto/move-from-consul.md", "Settings that Consul rejects")
            + Section("compatibility/configuration.md", "Settings of later Consul releases");

        Assert.Empty(
            from key in AgentKeys.Schema.Keys
            let block = key.Path.Split('.')[0]
            where block != "audit" && !known.Exists(path => Covers(key, path))
            where !text.Contains($"`{key.Path}`", StringComparison.Ordinal)
            where !text.Contains($"| `{block}` |", StringComparison.Ordinal)
            select key.Path
        );

        static string Section(string page, string heading) =>
            File.ReadAllText(ReferencePage.GetPath($"../{page}")).Split($"# {heading}")[1].Split("\n#")[0];
    }

    private static bool Covers(ConfigKey key, string path) =>
        key
            .Aliases.Prepend(key.Path)
            .Any(name =>
                path == name
                || path.StartsWith(name + ".", StringComparison.Ordinal)
                || path.StartsWith(name + "[]", StringComparison.Ordinal)
            );

    /// <summary>The samples of these keys are what one kind of agent does anyway.</summary>
    private static bool IsDefaultOfRole(string path, bool isServer) =>
        path == (isServer ? "skip_leave_on_interrupt" : "leave_on_terminate");

    /// <summary>What is said of keys that are known, and rejected wherever they are set, or without others.</summary>
    private static string? GetRejection(string path) =>
        path switch
        {
            "segment" => "Network segments are not supported in this version of Consul",
            _ when path.StartsWith("segments[]", StringComparison.Ordinal) =>
                "Network segments are not supported in this version of Consul",
            "auto_encrypt.tls" =>
                "auto_encrypt.tls needs the CA certificate that verifies the servers: set tls.defaults.ca_file or ca_path",
            "auto_config.enabled" =>
                "auto_config.enabled cannot be set without configuring TLS for server communications",
            "auto_config.authorization.enabled" =>
                "auto_config.authorization.enabled cannot be set to true for client agents",
            "tls.grpc.verify_outgoing" => "verify_outgoing is not valid in the tls.grpc stanza",
            "tls.https.verify_server_hostname" or "tls.grpc.verify_server_hostname" =>
                "verify_server_hostname is only valid in the tls.defaults or tls.internal_rpc stanza",
            "tls.defaults.use_auto_cert" or "tls.internal_rpc.use_auto_cert" or "tls.https.use_auto_cert" =>
                "use_auto_cert is only valid in the tls.grpc stanza",
            _ => null,
        };

    /// <summary>Keys that are of no use to anybody, and one that has only one value.</summary>
    private static bool NeverShown(string path) =>
        path is "services[].proxy.expose.port" or "snapshot_agent" or "raft_protocol"
        || path.StartsWith("cloud.", StringComparison.Ordinal);

    private static ConfigOutcome Load(string file, JsonObject document, params string[] flags)
    {
        document["data_dir"] ??= "/d";
        var text = file.EndsWith(".json", StringComparison.Ordinal)
            ? JsonSerializer.Serialize(document)
            : HclText.Format(document);
        return new ScriptedMachine().With(file, text).Load(["-config-file", file, .. flags]);
    }

    private static List<KeySample> Samples()
    {
        using var stream = typeof(EveryKeyTests).Assembly.GetManifestResourceStream("config-keys.tsv")!;
        using var reader = new StreamReader(stream);
        return
        [
            .. reader
                .ReadToEnd()
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(line => line.Split('\t'))
                .Select(fields => new KeySample(fields[0], fields[1], fields.Length > 2 ? fields[2] : "")),
        ];
    }
}
