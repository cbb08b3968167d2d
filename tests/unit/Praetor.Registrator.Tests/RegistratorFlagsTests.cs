using Xunit;

namespace Praetor.Registrator.Tests;

public sealed class RegistratorFlagsTests
{
    [Theory]
    [InlineData("consul://[::1]:8500", "[::1]:8500", false)]
    [InlineData("consul://", "default:1", false)]
    [InlineData("consul:", "default:1", false)]
    [InlineData("consul-tls://agent:8501/", "agent:8501", true)]
    [InlineData("consul-unix:///run/consul.sock", "unix:///run/consul.sock", false)]
    public void Uri_names_the_agent(string uri, string address, bool usesTls)
    {
        var agent = Scene
            .ParseSettings(uri, [], ("CONSUL_HTTP_ADDR", "default:1"), ("CONSUL_HTTP_TOKEN", "secret"))
            .Agent;

        Assert.Equal((address, usesTls, "secret"), (agent.Address, agent.UseTls, agent.Token));
    }

    [Theory]
    [InlineData("etcd://host:2379/services", "-cleanup", "etcd is not supported")]
    [InlineData("consulkv://host:8500/services", "-cleanup", "consulkv is not supported")]
    [InlineData("localhost:8500", "-cleanup", "is not a consul://")]
    [InlineData("consul://", "-deregister=often", "-deregister must be")]
    [InlineData("consul://", "-ttl=10", "together")]
    [InlineData("consul://", "-ttl=2 -ttl-refresh=2", "greater")]
    [InlineData("consul://", "-retry-interval=0", "greater")]
    public void Wrong_value_is_rejected(string uri, string line, string words) =>
        Assert.Contains(
            words,
            Assert.Throws<FormatException>(() => Scene.ParseSettings(uri, line.Split(' '))).Message,
            StringComparison.Ordinal
        );
}
