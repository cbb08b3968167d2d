using Praetor.Cli.Connect.Redirection;
using Praetor.Cli.Tests.Running;
using Praetor.Foundation.Flags;
using Xunit;

namespace Praetor.Cli.Tests.Connect;

/// <summary>What the rules do to traffic is tested in tests/end-to-end/walkthroughs/redirect-traffic.sh.</summary>
public sealed class RedirectTrafficTests
{
    [Theory]
    [InlineData("-exclude-outbound-cidr=10.0.0.0/255.240.0.0", "10.0.0.0/12")]
    [InlineData("-exclude-outbound-cidr=10/8,192.168/16,db.example", "10.0.0.0/8 192.168.0.0/16 db.example")]
    [InlineData("-exclude-outbound-port=1024:", "1024:65535")]
    [InlineData("-exclude-inbound-port=:1023", "0:1023")]
    public void Notations_of_iptables_are_rewritten_for_both_firewalls(string flag, string expected)
    {
        var set = new GoFlagSet();
        var flags = new RedirectionFlags(set);
        set.Parse(["-proxy-uid=1", "-proxy-inbound-port=2", flag]);

        var plan = flags.BuildPlan(hasProxy: false);

        Assert.Equal(
            expected.Split(' '),
            plan.ExcludedNetworks.Concat(plan.ExcludedOutboundPorts).Concat(plan.ExcludedInboundPorts)
        );
    }

    [Fact]
    public void Names_of_services_and_hosts_are_passed_to_the_firewall()
    {
        var set = new GoFlagSet();
        var flags = new RedirectionFlags(set);
        set.Parse([
            "-proxy-uid=1",
            "-proxy-inbound-port=2",
            "-exclude-inbound-port=ssh",
            "-exclude-outbound-cidr=db.example",
        ]);

        var plan = flags.BuildPlan(hasProxy: false);

        Assert.Contains("tcp dport \"ssh\" return", FirewallScripts.ForNftables(plan, ""), StringComparison.Ordinal);
        Assert.Contains(
            "ip daddr \"db.example\" return",
            FirewallScripts.ForNftables(plan, ""),
            StringComparison.Ordinal
        );
        Assert.Contains("--dport ssh -j RETURN", FirewallScripts.ForIptables(plan, ""), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Firewall_needs_IPv6_only_with_the_flag(bool rejects)
    {
        var set = new GoFlagSet();
        var flags = new RedirectionFlags(set);
        set.Parse(["-proxy-uid=1", "-proxy-inbound-port=2", $"-reject-inbound-ipv6={rejects}"]);

        var plan = flags.BuildPlan(hasProxy: false);

        Assert.Equal(rejects, FirewallScripts.ForNftables(plan, "").Contains("ip6", StringComparison.Ordinal));
        Assert.Equal(rejects, FirewallScripts.ForIp6tables(plan, "") is not null);
    }

    [Theory]
    [InlineData("00000000000000000000000000000001 01 80 10 80       lo\n", null, false)]
    [InlineData("fe800000000000000000000000000001 02 40 20 80     eth0\n", null, false)]
    [InlineData("fd000000000000000000000000000001 02 40 00 80     eth0\n", null, true)]
    [InlineData("", "cat: executable file not found in $PATH", true)]
    public void Routable_or_unknown_IPv6_addresses_cause_a_warning(string addresses, string? fault, bool warns) =>
        Assert.Equal(warns, IPv6Exposure.BuildWarning(new(addresses, fault)) is not null);

    [Theory]
    [InlineData("-exclude-outbound-cidr=a\" accept", "invalid value")]
    [InlineData("-proxy-uid=", "-proxy-uid is required")]
    [InlineData("-proxy-inbound-port=0", "either -proxy-id or -proxy-inbound-port")]
    [InlineData("-proxy-id=p", "cannot be provided together")]
    [InlineData("-proxy-outbound-port=65536", "invalid value")]
    [InlineData("-exclude-uid=1; flush ruleset", "invalid value")]
    [InlineData("-exclude-inbound-port=1\n", "invalid value")]
    [InlineData("-exclude-outbound-port=1 -j ACCEPT", "invalid value")]
    [InlineData("-exclude-outbound-cidr=::/0 accept", "invalid value")]
    [InlineData("-exclude-outbound-cidr=10.0.0.0/255.0.255.0", "invalid value")]
    [InlineData("-exclude-outbound-cidr=::ffff:10.0.0.1", "invalid value")]
    [InlineData("-exclude-outbound-cidr=fe80::1%a;b", "invalid value")]
    [InlineData("-consul-dns-ip=fd00::/64", "invalid value")]
    [InlineData("-consul-dns-ip=example.com", "invalid value")]
    [InlineData("-firewall=pf", "-firewall must be")]
    public async Task Invalid_value_is_rejected_before_the_firewall_is_changed(string flag, string expected)
    {
        // The namespace does not exist, so a failure of this test changes no rules.
        var run = await CliRun.RunAsync([
            "connect",
            "redirect-traffic",
            "-netns=/none",
            "-proxy-uid=1",
            "-proxy-inbound-port=2",
            flag,
        ]);

        Assert.Contains(expected, run.Error, StringComparison.Ordinal);
        Assert.Equal(1, run.Exit);
    }
}
