using Praetor.Cli.Connect.Redirection;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Xunit;

namespace Praetor.Cli.Tests.Connect;

/// <summary>When <c>connect redirect-traffic</c> redirects IPv6, and what remains after a failure.</summary>
public sealed class FirewallTests
{
    private const string EarlierJump = "-A OUTPUT -j CONSUL_PROXY_OUTPUT\n";

    // The result of each command that does not simply succeed, and the scripts that the programs have received.
    private readonly Dictionary<string, ProgramRun> _results = [];
    private readonly List<(string Program, string Script)> _scripts = [];
    private bool _hasIPv6 = true;

    /// <summary>Bug: the redirection moved these connections to another address, on which the proxy did not listen.</summary>
    [Fact]
    public async Task IPv6_connection_to_the_port_of_the_proxy_keeps_its_address()
    {
        await InstallAsync(Firewall.Iptables, isIPv6Node: true);

        Assert.Matches(@"--dport (\d+) -j RETURN\n.*INBOUND .* --to-ports? \1\n", _scripts[0].Script);
    }

    [Fact]
    public async Task Each_address_family_gets_its_own_exclusions_and_DNS_rules()
    {
        await InstallAsync(
            Firewall.Iptables,
            isIPv6Node: true,
            "-exclude-outbound-cidr=10.0.0.0/8,FD00:0::/8",
            "-consul-dns-port=8600"
        );

        var (ipv6, ipv4) = (_scripts[0].Script, _scripts[1].Script);
        Assert.Contains("-d fd00::/8 -j RETURN", ipv6, StringComparison.Ordinal);
        Assert.Contains("-p udp -d ::1 --dport 53 -j DNAT --to-destination [::1]:8600", ipv6, StringComparison.Ordinal);
        Assert.DoesNotContain(".", ipv6, StringComparison.Ordinal);
        Assert.Contains("-d 10.0.0.0/8 -j RETURN", ipv4, StringComparison.Ordinal);
        Assert.DoesNotContain("::", ipv4, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("-exclude-outbound-cidr=::/0")]
    [InlineData("-consul-dns-ip=fd00::1")]
    public async Task IPv6_value_is_an_error_on_other_nodes(string flag)
    {
        await Assert.ThrowsAsync<CommandException>(() => InstallAsync(Firewall.Nftables, isIPv6Node: false, flag));

        Assert.Empty(_scripts);
    }

    [Theory]
    [InlineData("ip6tables-save")]
    [InlineData("ip6tables-restore --wait --noflush")]
    public async Task IPv6_node_without_working_ip6tables_gets_an_error_and_no_IPv4_rules(string command)
    {
        _results[command] = new("", "not found");

        await Assert.ThrowsAsync<CommandException>(() => InstallAsync(Firewall.Iptables, isIPv6Node: true));

        Assert.DoesNotContain(_scripts, static it => it.Program == "iptables-restore");
    }

    /// <summary>Bug: a neighbour reached the application at its link-local address, without the proxy.</summary>
    [Theory]
    [InlineData(Firewall.Nftables, false)]
    [InlineData(Firewall.Nftables, null)]
    [InlineData(Firewall.Iptables, false)]
    [InlineData(Firewall.Iptables, null)]
    public async Task Other_nodes_reject_IPv6_by_default_except_on_open_ports(string kind, bool? isIPv6Node)
    {
        await InstallAsync(kind, isIPv6Node, "-exclude-inbound-port=22");

        Assert.Matches("(?i)dport 22 .*return\n.*dport 2 .*return\n.*reject", _scripts[^1].Script);
    }

    [Fact]
    public async Task Missing_ip6tables_is_an_error_that_names_the_remedy()
    {
        _results["ip6tables-save"] = new("", "ip6tables-save: not found");

        var failure = await Assert.ThrowsAsync<CommandException>(() =>
            InstallAsync(Firewall.Iptables, isIPv6Node: false)
        );

        Assert.Contains("-reject-inbound-ipv6=false", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "-reject-inbound-ipv6=true")]
    [InlineData(true, "-reject-inbound-ipv6=false")]
    public async Task Kernel_without_IPv6_and_the_flag_need_no_ip6tables(bool hasIPv6, string flag)
    {
        _hasIPv6 = hasIPv6;
        _results["ip6tables-save"] = new("", "not found");

        Assert.Equal(IPv6Handling.Ignore, await InstallAsync(Firewall.Iptables, isIPv6Node: false, flag));
        Assert.Equal("iptables-restore", Assert.Single(_scripts).Program);
    }

    [Theory]
    [InlineData(Firewall.Nftables, null, true)]
    [InlineData(Firewall.Iptables, null, true)]
    [InlineData(Firewall.Nftables, false, false)]
    [InlineData(Firewall.Iptables, false, false)]
    public async Task Earlier_IPv6_redirection_is_removed_only_if_the_agent_says_so(
        string kind,
        bool? isIPv6Node,
        bool stays
    )
    {
        _results["ip6tables-save"] = new(EarlierJump, null);
        _results["nft list tables"] = new("table ip6 consul_proxy\n", null);
        _results["nft list table ip6 consul_proxy"] = new("type nat hook output priority -100;", null);

        await InstallAsync(kind, isIPv6Node);

        var script = _scripts.Single(static it => it.Program != "iptables-restore").Script;
        Assert.Matches("delete table ip6|-D OUTPUT", script);
        Assert.Equal(stays, script.Contains("::1", StringComparison.Ordinal));
    }

    [Fact]
    public async Task IPv6_node_does_not_reject_the_connections_of_other_proxies()
    {
        var handling = await InstallAsync(Firewall.Nftables, isIPv6Node: true, "-reject-inbound-ipv6");

        Assert.Equal(IPv6Handling.Redirect, handling);
        Assert.DoesNotContain("reject", Assert.Single(_scripts).Script, StringComparison.Ordinal);
    }

    private Task<IPv6Handling> InstallAsync(string kind, bool? isIPv6Node, params string[] arguments)
    {
        var set = new GoFlagSet();
        var flags = new RedirectionFlags(set);
        set.Parse(["-proxy-uid=1", "-proxy-inbound-port=2", .. arguments]);
        return new Firewall(RunAsync, isIPv6Node) { HasIPv6 = _hasIPv6 }.InstallAsync(
            flags.BuildPlan(hasProxy: false),
            kind,
            CancellationToken.None
        );
    }

    private Task<ProgramRun> RunAsync(string[] command, string input)
    {
        if (input.Length > 0)
        {
            _scripts.Add((command[0], input));
        }

        return Task.FromResult(_results.GetValueOrDefault(string.Join(' ', command), new("", null)));
    }
}
