using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class KeyRangeTests
{
    /// <summary>The rules for each type in the reference leave these cases to the key's description.</summary>
    [Fact]
    public void Every_number_and_every_string_with_a_default_declares_its_zero_value() =>
        Assert.All(
            AgentKeys.Schema.Keys.Where(static it => it is { Effect: KeyEffect.Yes, Standing: KeyStanding.Ordinary }),
            static key =>
            {
                var pattern = key.TypeName switch
                {
                    "int" or "uint" or "float" or "duration" => @"\b0s?\b|minimum is|from 1 to|value below|be positive",
                    "string" when key.DefaultText.Length > 0 => "empty value",
                    _ => ".",
                };
                Assert.Matches(pattern, $"{key.Path}: {key.Help}{key.RangeText}");
            }
        );

    [Theory]
    [InlineData("retry_max = 9999999999", "retry_max")]
    [InlineData("retry_interval = \"9999h\"", "retry_interval")]
    [InlineData("gossip_lan { suspicion_mult = 20000 }", "gossip_lan.suspicion_mult")]
    [InlineData("http_config { response_headers { \"a b\" = \"c\" } }", "http_config.response_headers")]
    [InlineData("check { name = \"a\", ttl = \"1s\", output_max_size = 9999999999 }", "checks.output_max_size")]
    public void Replaced_value_causes_a_warning(string text, string key) =>
        Assert.StartsWith(
            $"{key} is not used as written.",
            Assert.Single(ScriptedMachine.Accept("a.hcl", text).Warnings),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("retry_max = 2147483647, max_query_time = \"-1s\"")]
    [InlineData("http_config { response_headers { b = \"c\", A = \"d\", C = \"\" } }")]
    public void Value_with_a_declared_meaning_causes_no_warning(string text) =>
        Assert.Empty(ScriptedMachine.Accept("a.hcl", text).Warnings);

    [Fact]
    public void Flag_with_a_huge_integer_is_limited() =>
        Assert.Equal(int.MaxValue, new ScriptedMachine().Load("-dev", "-retry-max=9999999999").Config?.Join.RetryMax);

    [Theory]
    [InlineData("connect { ca_provider = \"\" }")]
    [InlineData("protocol = 0")]
    [InlineData("raft_trailing_logs = 0")]
    [InlineData("recursors = [\"\"]")]
    [InlineData("dns_config { recursor_timeout = \"0s\", recursor_strategy = \"\" }")]
    [InlineData("limits { https_handshake_timeout = \"0s\", rpc_handshake_timeout = \"-1s\", rpc_max_burst = 0 }")]
    [InlineData("limits { request_limits { mode = \"\" } }")]
    [InlineData("raft_snapshot_threshold = 0, raft_snapshot_interval = \"0s\"")]
    public void Empty_or_zero_value_selects_the_default(string text)
    {
        Assert.Equal(Describe(""), Describe(text));

        static object Describe(string text)
        {
            var config = new ScriptedMachine().Load("-data-dir=/d", $"-hcl={text}").Config;
            Assert.NotNull(config);
            var dns = (config.Dns.RecursorTimeout, config.Dns.RecursorStrategy, config.Dns.Recursors.Count);
            return (config.Limits, config.Raft, config.Node.Protocol, config.Connect.CA.Provider, dns);
        }
    }
}
