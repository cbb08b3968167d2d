using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class KeyRangeTests
{
    [Theory]
    [InlineData("connect { ca_provider = \"\" }")]
    [InlineData("protocol = 0")]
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
