using System.Globalization;
using System.Net;
using Praetor.Configuration.Build;
using Praetor.Foundation.Network;
using Praetor.TestKit.Configuration;
using Xunit;

namespace Praetor.Configuration.Tests;

public sealed class AddressTests
{
    [Theory]
    [InlineData("{{ GetPrivateIP }}", "10.0.0.7")]
    [InlineData("{{GetPrivateIP}}", "10.0.0.7")]
    [InlineData("{{ GetPublicIP }}", "203.0.114.9")]
    [InlineData("{{ GetInterfaceIP \"eth1\" }}", "192.168.3.4")]
    [InlineData("{{ GetInterfaceIP \"none\" }}", "")]
    [InlineData(
        "{{ GetAllInterfaces | include \"name\" \"^eth\" | include \"type\" \"ipv4\" | join \"address\" \" \" }}",
        "10.0.0.7 203.0.114.9 192.168.3.4"
    )]
    [InlineData(
        "{{ GetAllInterfaces | exclude \"flags\" \"loopback\" | include \"rfc\" \"1918\" | sort \"-address\" | attr \"address\" }}",
        "192.168.3.4"
    )]
    [InlineData("{{ GetAllInterfaces | include \"network\" \"192.168.0.0/16\" | attr \"name\" }}", "eth1")]
    [InlineData("{{ GetAllInterfaces | include \"type\" \"IPv6\" | limit 1 | join \"address\" \",\" }}", "::1")]
    [InlineData("{{ GetPrivateInterfaces | attr \"address\" }}:8301", "10.0.0.7:8301")]
    [InlineData(
        "{{ GetAllInterfaces | include \"name\" \"^eth\" | offset -2 | limit 1 | attr \"address\" }}",
        "203.0.114.9"
    )]
    [InlineData("{{ GetAllInterfaces | offset 2 | attr \"address\" }}", "10.0.0.7")]
    [InlineData("{{ GetPrivateInterfaces | math \"address\" \"+256\" | attr \"address\" }}", "10.0.1.7")]
    [InlineData("{{ GetPrivateInterfaces | math \"network\" \"+2\" | attr \"address\" }}", "10.0.0.2")]
    [InlineData("{{ GetPrivateInterfaces | math \"network\" \"-1\" | attr \"address\" }}", "10.0.0.255")]
    [InlineData("{{ GetPrivateInterfaces | math \"mask\" \"16\" | attr \"string\" }}", "10.0.0.0/16")]
    [InlineData("{{ GetPrivateInterfaces | math \"mask\" \"30\" | attr \"string\" }}", "10.0.0.4/24")]
    [InlineData("{{ GetPrivateInterfaces | attr \"network\" }}", "10.0.0.0")]
    [InlineData(
        "{{ GetAllInterfaces | include \"network\" \"10.0.0.0/8|192.168.0.0/16\" | join \"address\" \" \" }}",
        "10.0.0.7 192.168.3.4"
    )]
    [InlineData(
        "{{ GetAllInterfaces | include \"type\" \"ipv6\" | limit 1 | math \"address\" \"-2\" | attr \"address\" }}",
        "ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff"
    )]
    [InlineData("""a {{- GetInterfaceIP `eth1` -}} :1{{/* note */}}""", "a192.168.3.4:1")]
    [InlineData("""{{ attr "address" (GetAllInterfaces | include "name" "eth1") }}""", "192.168.3.4")]
    [InlineData("""{{ . | exclude "name" "lo|eth[^\\d0]|0$" | attr "address" }}""", "192.168.3.4")]
    [InlineData("""{{ or (GetInterfaceIP "bond0") (GetInterfaceIP "eth1") }}""", "192.168.3.4")]
    [InlineData("""{{ if GetInterfaceIP "bond0" }}a{{ else }}{{ GetInterfaceIP "eth1" }}{{ end }}""", "192.168.3.4")]
    [InlineData(
        """{{ with $all := GetAllInterfaces | include "name" "eth1" }}{{ attr "address" $all }}{{ end }}""",
        "192.168.3.4"
    )]
    [InlineData(
        """{{ range GetPrivateInterfaces | limit 1 }}{{ .Name }} {{ attr "address" . }} {{ .Attr "mask_bits" }}{{ end }}""",
        "eth0 10.0.0.7 24"
    )]
    [InlineData("""{{ GetPrivateIP | printf "127.0.0.%d %s" 9 }}""", "127.0.0.9 10.0.0.7")]
    [InlineData("""{{ GetAllInterfaces | include "rfc" "4291" | attr "address" }}""", "::1")]
    [InlineData("""{{ GetPrivateInterfaces | exclude "rfc" "2765|4038" | attr "address" }}""", "10.0.0.7")]
    [InlineData("plain", "plain")]
    public void Templates_expand_to_the_expected_addresses(string template, string expected)
    {
        Assert.True(new AddressTemplates(Machine()).TryExpand(template, out var expanded, out var error), error);
        Assert.Equal(expected, expanded);
    }

    [Theory]
    [InlineData("{{ GetPrivateIP ")]
    [InlineData("{{ Bogus }}")]
    [InlineData("{{ GetAllInterfaces | bogus }}")]
    [InlineData("{{ GetAllInterfaces | offset -20 }}")]
    [InlineData("{{ GetAllInterfaces | math \"address\" \"5\" }}")]
    [InlineData("{{ GetAllInterfaces | math \"mask\" \"33\" }}")]
    [InlineData("{{ GetAllInterfaces | include \"name\" \"(\" }}")]
    [InlineData("""{{ GetAllInterfaces | exclude "flags" "bogus" }}""")]
    [InlineData("""{{ GetAllInterfaces | exclude "rfc" "99" }}""")]
    [InlineData("""{{ GetAllInterfaces | exclude "type" "IPv5" }}""")]
    [InlineData("""{{ attr "address" "eth0" }}""")]
    [InlineData("""{{ "open }}""")]
    [InlineData("{{ (GetPrivateIP }}")]
    [InlineData("{{ GetPrivateIP) }}")]
    [InlineData("{{ | }}")]
    [InlineData("{{ }}")]
    [InlineData("{{ range 2000 }}{{ range 2000 }}{{ end }}{{ end }}")]
    public void Invalid_address_template_is_rejected(string template)
    {
        Assert.False(new AddressTemplates(Machine()).TryExpand(template, out _, out var error));
        Assert.StartsWith("unable to parse address template", error, StringComparison.Ordinal);
    }

    /// <summary>
    /// Bug: only the interface of the default route was seen. The values are those of Consul 1.7.3 on such a host.
    /// </summary>
    [Theory]
    [InlineData("", "GetPrivateInterfaces", "172.17.0.1 10.0.0.5 192.168.56.5 100.64.0.5 fd00::5")]
    [InlineData("eth1", "GetPrivateInterfaces", "192.168.56.5 fd00::5 172.17.0.1 10.0.0.5 100.64.0.5")]
    [InlineData("ext0", "GetPrivateIP", "172.17.0.1")]
    [InlineData("eth1", "GetPrivateIPs", "172.17.0.1 10.0.0.5 192.168.56.5 100.64.0.5 fd00::5")]
    [InlineData("eth0", "GetPublicIP", "8.8.4.5")]
    [InlineData("eth1", "GetPublicInterfaces", "2a00::5 8.8.4.5")]
    [InlineData("eth1", "GetDefaultInterfaces", "192.168.56.5 2a00::5 fd00::5 2001:db8::5")]
    [InlineData("", "GetInterfaceIP `tail.*`", "100.64.0.5")]
    [InlineData("", "GetInterfaceIP `ext0`", "8.8.4.5")]
    [InlineData("", "GetInterfaceIP `lo`", "127.0.0.1")] // Consul finds none.
    public void Template_sources_consider_every_network_interface(string routed, string source, string expected)
    {
        const string Addresses =
            "eth0=10.0.0.5/24 eth0=fe80::5/64 eth1=192.168.56.5/24 eth1=2a00::5/64 eth1=fd00::5/64 eth1=2001:db8::5/64 "
            + "docker0=172.17.0.1/16 tailscale0=100.64.0.5/32 ext0=8.8.4.5/24 ext0=169.254.3.3/16";
        var machine = new ScriptedMachine();
        machine.Interfaces.RemoveAll(static one => !one.IsLoopback);
        machine.Interfaces.AddRange(
            from text in Addresses.Split(' ')
            let parts = text.Split('=', '/')
            let bits = int.Parse(parts[2], CultureInfo.InvariantCulture)
            select new InterfaceAddress(parts[0], 2, IPAddress.Parse(parts[1]), bits, true, false, parts[0] == routed)
        );

        Assert.True(
            new AddressTemplates(machine).TryExpand("{{ " + source + " }}", out var expanded, out var error),
            error
        );
        Assert.Equal(expected, expanded);
    }

    /// <summary>
    /// Bug: an address had to have all flags. The values are those of Consul 1.7.3 on such a host.
    /// </summary>
    [Theory]
    [InlineData("exclude `flags` `loopback|link-local unicast`", "10.0.0.5 100.64.0.1 192.168.0.5 172.16.0.5")]
    [InlineData(
        "include `flags` `up|link-local unicast`",
        "127.0.0.1 10.0.0.5 169.254.1.1 100.64.0.1 169.254.2.2 172.16.0.5"
    )]
    [InlineData("include `flags` `up|loopback`", "127.0.0.1")]
    [InlineData("include `flags` `point-to-point|loopback`", "127.0.0.1")]
    [InlineData("include `flags` `point-to-point|up`", "172.16.0.5")]
    [InlineData("include `flags` `broadcast|multicast`", "10.0.0.5 169.254.1.1 100.64.0.1")]
    [InlineData("exclude `flags` `broadcast`", "127.0.0.1 172.16.0.5")]
    [InlineData("exclude `flags` `forwardable|up`", "169.254.2.2")]
    [InlineData("exclude `flags` `up|down`", "")]
    [InlineData("exclude `flags` `down|up`", "192.168.0.5 169.254.2.2")]
    [InlineData("include `rfc` `3927`", "169.254.1.1 169.254.2.2")]
    [InlineData("include `rfc` `6598|1918`", "100.64.0.1 10.0.0.5 192.168.0.5 172.16.0.5")]
    [InlineData("include `network` `100.64.0.0/10|10.0.0.0/8`", "100.64.0.1 10.0.0.5")]
    [InlineData("include `network` `10.0.0.0/8|10.0.0.0/16`", "10.0.0.5")] // Consul lists it twice.
    [InlineData("exclude `rfc` `1918|3927`", "127.0.0.1 100.64.0.1")] // Consul excludes nothing.
    public void Selectors_with_several_words_choose_and_order_as_in_Consul(string stage, string expected)
    {
        var up = new InterfaceAddress("eth0", 2, IPAddress.Any, 24, true, false, false)
        {
            CanBroadcast = true,
            CanMulticast = true,
        };
        var down = up with { Interface = "eth1", IsUp = false, CanMulticast = false };
        var tunnel = up with { Interface = "tun0", CanBroadcast = false, IsPointToPoint = true };
        var machine = new ScriptedMachine();
        machine.Interfaces.RemoveAll(static one => !one.Address.Equals(IPAddress.Loopback));
        Add(up, "10.0.0.5 169.254.1.1 100.64.0.1");
        Add(down, "192.168.0.5 169.254.2.2");
        Add(tunnel, "172.16.0.5");

        new AddressTemplates(machine).TryExpand("{{ GetAllInterfaces | " + stage + " }}", out var expanded, out _);

        Assert.Equal(expected, expanded);

        void Add(InterfaceAddress like, string addresses) =>
            machine.Interfaces.AddRange(
                addresses.Split(' ').Select(text => like with { Address = IPAddress.Parse(text) })
            );
    }

    [Theory]
    [InlineData("`flags` `up|running`", "unknown interface flag \"running\"")]
    [InlineData("`rfc` `1918|99`", "unsupported RFC \"99\"")]
    [InlineData("`type` `ipv4|ipv5`", "unsupported type \"ipv5\"")]
    public void An_unknown_word_of_a_selector_is_named(string selector, string expected)
    {
        new AddressTemplates(Machine()).TryExpand(
            "{{ GetAllInterfaces | include " + selector + " }}",
            out _,
            out var error
        );

        Assert.EndsWith(expected, error, StringComparison.Ordinal);
    }

    [Fact]
    public void Optional_address_whose_template_has_no_result_causes_a_warning() =>
        Assert.Equal(
            ["advertise_addr = {{ GetPublicIP }} has no effect: the template finds no address on this host"],
            new ScriptedMachine().Load("-dev", "-advertise={{ GetPublicIP }}").Warnings
        );

    [Fact]
    public void Templates_are_expanded_in_address_keys()
    {
        var config = ScriptedMachine.Accept(
            "a.json",
            """{"bind_addr": "{{ GetPrivateIP }}", "client_addr": "127.0.0.1 {{ GetInterfaceIP \"eth0\" }}", "retry_join": ["{{ GetPrivateIP }}"]}"""
        );

        Assert.Equal("10.0.0.7", config.Addresses.Bind.ToString());
        Assert.Equal(["127.0.0.1:8500", "10.0.0.7:8500"], config.Addresses.Http.Select(address => address.ToString()));
        Assert.Equal(["10.0.0.7"], config.Join.RetryJoin);
    }

    [Fact]
    public void Private_address_is_advertised_when_the_agent_binds_to_all_addresses()
    {
        var addresses = ScriptedMachine.Accept("a.json", "{}").Addresses;

        Assert.Equal("10.0.0.7", addresses.Advertise.ToString());
        Assert.Equal("10.0.0.7", addresses.AdvertiseWan.ToString());
        Assert.Equal("10.0.0.7", addresses.Tagged["lan_ipv4"]);
        Assert.Equal("0.0.0.0", addresses.SerfLanBind.ToString());
    }

    /// <summary>
    /// Bug: such a host, offline or in a sandbox, was rejected; Consul advertises its loopback address.
    /// </summary>
    [Fact]
    public void A_host_without_a_network_advertises_its_loopback_address()
    {
        var machine = new ScriptedMachine();
        machine.Interfaces.RemoveAll(one => !one.IsLoopback);

        Assert.Equal("127.0.0.1", machine.Load("-data-dir=/d").Config?.Addresses.Advertise.ToString());
    }

    /// <summary>Each row was observed with Consul 1.7.3. Null means that the agent does not start.</summary>
    [Theory]
    [InlineData("0.0.0.0", "100.64.0.1 8.8.8.8", "100.64.0.1")]
    [InlineData("0.0.0.0", "169.254.1.1 8.8.8.8", "169.254.1.1")]
    [InlineData("0.0.0.0", "192.0.2.1 8.8.8.8", "192.0.2.1")]
    [InlineData("0.0.0.0", "100.64.0.1 10.0.0.1", "10.0.0.1")] // Only in this row, Consul differs and does not start.
    [InlineData("0.0.0.0", "198.18.0.1 8.8.8.8", null)]
    [InlineData("[::]", "2600::1 fd00::1", "2600::1")]
    [InlineData("[::]", "a00::1", "a00::1")]
    [InlineData("[::]", "2001:db8::1", null)]
    [InlineData("[::]", "fec0::1", null)]
    [InlineData("::ffff:127.0.0.1", "10.0.0.1", "127.0.0.1")]
    public void Advertise_address_is_chosen_as_in_Consul(string bind, string present, string? expected)
    {
        var machine = new ScriptedMachine();
        var device = machine.Interfaces[^1];
        machine.Interfaces.RemoveAll(static it => !it.IsLoopback);
        machine.Interfaces.AddRange(present.Split(' ').Select(it => device with { Address = IPAddress.Parse(it) }));

        Assert.Equal(expected, machine.Load("-data-dir=/d", $"-bind={bind}").Config?.Addresses.Advertise.ToString());
    }

    [Fact]
    public void Agent_with_two_private_addresses_and_no_bind_address_is_rejected()
    {
        Assert.Equal(
            "Multiple private IPv4 addresses found. Please configure one with 'bind' and/or 'advertise'.",
            Machine().Load("-data-dir=/d").ErrorText
        );
    }

    /// <summary>
    /// Bug: "bind_addr cannot be empty" was all that an operator read whose file sets it, on a host without a
    /// private address.
    /// </summary>
    [Theory]
    [InlineData("bind_addr")]
    [InlineData("client_addr")]
    public void Template_without_a_result_is_named(string key)
    {
        var machine = new ScriptedMachine().With("a.json", $$$"""{"{{{key}}}": "{{ GetPrivateIP }}"}""");
        machine.Interfaces.RemoveAll(static one => one.HasDefaultRoute);

        Assert.Equal(
            $$$"""{{{key}}} cannot be empty: {{ GetPrivateIP }} finds no address on this host""",
            machine.Load("-config-file=a.json", "-data-dir=/d").ErrorText
        );
    }

    [Theory]
    [InlineData("""{"bind_addr": ""}""", "bind_addr cannot be empty")]
    [InlineData("""{"bind_addr": "1.2.3.4 1.2.3.5"}""", "bind_addr cannot contain multiple addresses")]
    [InlineData("""{"bind_addr": "unix:///x"}""", "bind_addr cannot be a unix socket")]
    [InlineData("""{"advertise_addr": "0.0.0.0"}""", "Advertise address cannot be 0.0.0.0, :: or [::]")]
    [InlineData("""{"advertise_addr_wan": "::"}""", "Advertise WAN address cannot be 0.0.0.0, :: or [::]")]
    [InlineData("""{"addresses": {"dns": "unix:///x"}}""", "DNS address cannot be a unix socket")]
    [InlineData("""{"recursors": ["0.0.0.0"]}""", "DNS recursor address cannot be 0.0.0.0, :: or [::]")]
    [InlineData(
        """{"serf_lan_allowed_cidrs": ["10.0.0.0"]}""",
        "serf_lan_allowed_cidrs: invalid CIDR address: 10.0.0.0"
    )]
    [InlineData(
        """{"ports": {"serf_lan": 8300}}""",
        "Serf Advertise LAN address 10.0.0.7:8300 already configured for RPC Advertise"
    )]
    [InlineData(
        """{"ports": {"serf_wan": 8301}}""",
        "Serf Advertise WAN address 10.0.0.7:8301 already configured for Serf Advertise LAN"
    )]
    [InlineData("""{"ports": {"server": -1}}""", "ports.server must be a valid port from 1 to 65535")]
    [InlineData(
        """{"ports": {"sidecar_min_port": 30000}}""",
        "sidecar_min_port must be less than sidecar_max_port. To disable, set both to zero."
    )]
    public void Invalid_addresses_are_rejected(string text, string error)
    {
        Assert.Equal(
            error,
            new ScriptedMachine().With("a.json", text).Load("-config-file=a.json", "-data-dir=/d").ErrorText
        );
    }

    [Fact]
    public void A_port_too_large_is_rejected_rather_than_bound()
    {
        var outcome = new ScriptedMachine().Load("-data-dir=/d", "-http-port=70000", "-server-port=70001", "-server");

        Assert.Equal(
            ["ports.http: invalid port 70000", "ports.server: invalid port 70001"],
            outcome.Problems.Select(problem => problem.Text)
        );
    }

    /// <summary>Bug: an agent that started before DHCP had finished advertised 127.0.0.1 to its cluster.</summary>
    [Fact]
    public void Agent_of_a_cluster_does_not_start_without_an_address()
    {
        var machine = new ScriptedMachine();
        machine.Interfaces.RemoveAll(one => !one.IsLoopback);

        var outcome = machine.Load("-data-dir=/d", "-retry-join=10.0.0.1");

        Assert.Contains("No private IPv4 address found", outcome.ErrorText, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("localhost")]
    [InlineData("localhost:8301")]
    public void Agent_that_joins_only_its_own_host_starts_without_an_address(string target)
    {
        var machine = new ScriptedMachine();
        machine.Interfaces.RemoveAll(one => !one.IsLoopback);

        Assert.Empty(machine.Load("-data-dir=/d", $"-retry-join={target}").Problems);
    }

    [Fact]
    public void Configuration_of_a_cluster_is_valid_on_a_host_without_an_address()
    {
        var machine = new ScriptedMachine().With("a.json", """{"data_dir": "/d", "retry_join": ["10.0.0.1"]}""");
        machine.Interfaces.RemoveAll(one => !one.IsLoopback);

        Assert.True(ConfigValidation.Run(["a.json"], "", true, machine, machine).IsValid);
    }

    /// <summary>Bug: every reload failed after Docker had added its bridge.</summary>
    [Fact]
    public void Reload_succeeds_after_the_host_has_got_a_second_private_address()
    {
        var running = ScriptedMachine.Accept("a.json", "{}");

        Assert.Empty(AgentConfigLoader.Reloaded(running, running, Machine(), isAutomatic: false).Problems);
    }

    [Fact]
    public void Sockets_and_several_addresses_are_listened_on_in_order()
    {
        var addresses = ScriptedMachine
            .Accept("a.json", """{"addresses": {"http": "unix:///run/x 127.0.0.1 ::1"}, "ports": {"dns": -1}}""")
            .Addresses;

        Assert.Equal(
            ["unix:///run/x", "127.0.0.1:8500", "[::1]:8500"],
            addresses.Http.Select(address => address.ToString())
        );
        Assert.Empty(addresses.Dns);
    }

    private static ScriptedMachine Machine()
    {
        var machine = new ScriptedMachine();
        machine.Interfaces.Add(new InterfaceAddress("eth0", 2, IPAddress.Parse("203.0.114.9"), 24, true, false, true));
        machine.Interfaces.Add(new InterfaceAddress("eth1", 3, IPAddress.Parse("192.168.3.4"), 16, true, false, false));
        return machine;
    }
}
