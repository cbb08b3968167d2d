using System.Net;
using Praetor.Cli.Resolver;
using Praetor.Cli.Running;
using Praetor.Cli.Tests.Hosts;
using Xunit;

namespace Praetor.Cli.Tests.Resolver;

public sealed class HostResolverTests : IDisposable
{
    private const string ResolvConf = "/etc/resolv.conf";
    private const string DnsmasqFile = "/etc/dnsmasq.d/praetor.conf";
    private const string NoResolved = "systemctl is-active systemd-resolved";

    private readonly TestHost _host = new();

    public HostResolverTests() => _host.System.Write(ResolvConf, "search example.com\nnameserver 10.0.0.2\n");

    [Theory]
    [InlineData(true, "/etc/systemd/resolved.conf.d/praetor.conf", "DNS=127.0.0.1:8600\nDomains=~consul\n")]
    [InlineData(false, DnsmasqFile, "listen-address=127.0.0.1\nbind-interfaces\nserver=/consul/127.0.0.1#8600\n")]
    public async Task Enabling_twice_is_undone_by_disabling_once(bool hasResolved, string file, string settings)
    {
        _host.Failing.AddRange(hasResolved ? [] : [NoResolved]);
        var before = _host.Files();

        Assert.True((await EnableAsync()).IsChange);
        Assert.False((await EnableAsync()).IsChange);

        Assert.Single(_host.Commands, static it => it.StartsWith("systemctl restart", StringComparison.Ordinal));
        Assert.EndsWith(settings, _host.System.Read(file), StringComparison.Ordinal);
        Assert.Equal(!hasResolved, _host.System.Read(ResolvConf)?.Contains("127.0.0.1", StringComparison.Ordinal));
        Assert.True(await new HostResolver(_host.System).DisableAsync());
        Assert.Equal(before, _host.Files());
    }

    [Theory]
    [InlineData("getent", "could not resolve consul.service.consul")]
    [InlineData("systemctl restart", "systemctl restart dnsmasq: failed")]
    [InlineData("systemctl is-active", "Neither")]
    public async Task Failure_restores_the_old_files(string failing, string error)
    {
        _host.Failing.AddRange([NoResolved, failing]);
        var before = _host.Files();

        var failure = await Assert.ThrowsAsync<CommandException>(EnableAsync);

        Assert.Contains(error, failure.Message, StringComparison.Ordinal);
        Assert.Equal(before, _host.Files());
    }

    [Fact]
    public async Task Dnsmasq_that_the_host_already_uses_keeps_its_addresses()
    {
        _host.Failing.Add(NoResolved);
        _host.System.Write(ResolvConf, "nameserver 127.0.0.1\n");

        await EnableAsync();

        Assert.DoesNotContain("listen-address", _host.System.Read(DnsmasqFile), StringComparison.Ordinal);
        Assert.Equal("nameserver 127.0.0.1\n", _host.System.Read(ResolvConf));
    }

    [Fact]
    public async Task Systemd_resolved_is_not_changed_if_it_has_another_global_DNS_server()
    {
        _host.Output = "Global: 127.0.0.1:8600 9.9.9.9\nLink 2 (eth0): 10.0.0.2\n";

        var failure = await Assert.ThrowsAsync<CommandException>(EnableAsync);

        Assert.Contains("server 9.9.9.9", failure.Message, StringComparison.Ordinal);
        Assert.Single(_host.Files());
    }

    public void Dispose() => _host.Dispose();

    private Task<CommandOutcome> EnableAsync() =>
        new HostResolver(_host.System) { LookupTimeMax = TimeSpan.Zero }.EnableAsync(
            "consul",
            new IPEndPoint(IPAddress.Loopback, 8600),
            TestContext.Current.CancellationToken
        );
}
