using System.Net;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Kv;

public sealed class KvTtlTests
{
    /// <summary>Bug: with an unset variable, <c>-ttl=$TTL</c> stored a key that never expired.</summary>
    [Fact]
    public async Task Empty_ttl_is_rejected()
    {
        var run = await CliRun.RunAsync(["kv", "put", "-ttl=", "a", "1"], []);

        Assert.Empty(run.Agent.Surprises);
        Assert.Contains("-ttl is empty", run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("kv put -ttl=30s a 1")]
    [InlineData("""kv import [{"key":"a"},{"key":"b","expires_at":"2030-01-01T00:00:00Z"}]""")]
    public async Task Nothing_is_written_through_an_agent_that_would_ignore_the_ttl(string command)
    {
        var run = await CliRun.RunAsync(
            command.Split(' '),
            [new("OPTIONS /v1/praetor/cluster-version", HttpStatusCode.NotFound, "")]
        );

        Assert.Empty(run.Agent.Surprises);
        Assert.Contains("does not support keys that expire", run.Error, StringComparison.Ordinal);
    }
}
