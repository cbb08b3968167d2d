using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

/// <summary>
/// Keys whose effect is tested on a component that is handed its settings (tests/support/surface/core.tsv): each value
/// reaches the setting that belongs to its key.
/// </summary>
public sealed class KeySettingTests
{
    [Fact]
    public void Keys_of_a_check_reach_its_definition()
    {
        var config = AgentConfigs.Server(
            """
            checks = [
              { name = "a", interval = "1s", docker_container_id = "c1", shell = "/bin/zsh", args = ["true"] },
              { name = "b", interval = "1s", os_service = "nginx", success_before_passing = 3, deregister_critical_service_after = "7m" },
            ]
            """
        );

        var (docker, service) = (config.CheckDefinitions[0].Type, config.CheckDefinitions[1].Type);
        Assert.Equal(("c1", "/bin/zsh"), (docker.DockerContainerID, docker.Shell));
        Assert.Equal(("nginx", 3), (service.OSService, service.SuccessBeforePassing));
        Assert.Equal(TimeSpan.FromMinutes(7), service.DeregisterCriticalServiceAfter.ToTimeSpan());
    }

    [Fact]
    public void Keys_of_the_cache_reach_its_settings() =>
        Assert.Equal(
            new CacheSettings(0.5, 3),
            AgentConfigs.Server("cache { entry_fetch_rate = 0.5, entry_fetch_max_burst = 3 }").Limits.Cache
        );

    [Fact]
    public void Keys_of_keepalives_reach_their_settings()
    {
        var config = AgentConfigs.Server(
            """performance { grpc_keepalive_interval = "41s", grpc_keepalive_timeout = "7s" }"""
        );

        Assert.Equal(TimeSpan.FromSeconds(41), config.Performance.GrpcKeepaliveInterval.ToTimeSpan());
        Assert.Equal(TimeSpan.FromSeconds(7), config.Performance.GrpcKeepaliveTimeout.ToTimeSpan());
    }

    [Fact]
    public void Keys_of_the_node_and_its_interfaces_reach_their_settings()
    {
        var config = AgentConfigs.Server(
            """disable_host_node_id = false, syslog_facility = "LOCAL5", dns_config { max_stale = "9s" }"""
        );

        Assert.False(config.Node.DisableHostId);
        Assert.Equal("LOCAL5", config.Logging.SyslogFacility);
        Assert.Equal(TimeSpan.FromSeconds(9), config.Dns.MaxStale.ToTimeSpan());
    }
}
