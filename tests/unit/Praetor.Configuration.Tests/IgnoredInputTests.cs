using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

/// <summary>The agent names every part of its configuration that it does not use.</summary>
public sealed class IgnoredInputTests
{
    [Theory]
    [InlineData("datacenter = 'a' datacenter = 'b'", "a.hcl: At 1:18: datacenter: set more than once")]
    [InlineData("service { name = 'a' name = 'b' }", "name: set more than once")]
    [InlineData("connect { virtual_ip_cidr_v4 = '240.10.0.0/16' }", "connect.virtual_ip_cidr_v4 has no effect")]
    [InlineData("connect { virtual_ip_cidr_v6 = '2001::/64' }", "connect.virtual_ip_cidr_v6 has no effect")]
    [InlineData("federation_state_anti_entropy_sync_interval = '10s'", "sync_interval has no effect")]
    [InlineData(
        "service { name = 'a' connect { sidecar_service { proxy { mode = 'Transparent' } } } }",
        "counts as direct"
    )]
    public void Setting_without_effect_causes_a_warning(string text, string warning)
    {
        var outcome = new ScriptedMachine()
            .With("a.hcl", text.Replace('\'', '"'))
            .Load("-config-file=a.hcl", "-data-dir=/d");

        Assert.NotNull(outcome.Config);
        Assert.Contains(warning, Assert.Single(outcome.Warnings), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("-config-format=")]
    [InlineData("-config-format=hcl")]
    public void Files_of_editors_are_not_read(string format)
    {
        var outcome = new ScriptedMachine()
            .With("/c/a.hcl", "datacenter = \"new\"")
            .With("/c/a.hcl~", "datacenter = \"old\"")
            .With("/c/.#a.hcl", "user@host")
            .Load("-config-dir=/c", "-data-dir=/d", format);

        Assert.Equal(("new", 2), (outcome.Config?.Node.Datacenter, outcome.Warnings.Count));
    }
}
