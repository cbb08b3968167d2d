using System.Net;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Foundation.Network;
using Praetor.Model.Catalog;
using Praetor.Model.ExternalChecks;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Probes.Tests;

public sealed class ExternalProberTests
{
    private const string OtherServer = "192.0.2.8";

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("localhost")]
    [InlineData("")]
    [InlineData("0.0.0.0")]
    [InlineData("2130706433")]
    [InlineData("[::ffff:127.0.0.1]")]
    [InlineData("192.0.2.7")]
    [InlineData(OtherServer)]
    public async Task Probe_of_a_server_address_is_denied_however_the_host_is_written(string host)
    {
        await using var server = new LocalServer(static _ => LocalServer.Response("200 OK", ""));
        var target = $"{host}:{server.Address.Split(':')[1]}";

        foreach (
            var check in new CheckType[]
            {
                new() { Tcp = target },
                new() { Http = $"http://{target}" },
            }
        )
        {
            var result = await ProbeAsync(check, "0.0.0.0/0");
            // Only in a URL is a plain number an address.
            var isUnknown = result.Output == "dial tcp: lookup 2130706433: no such host";
            Assert.True(result.Status == HealthStatus.Critical && (result.IsDenied || isUnknown), result.Output);
        }

        Assert.Null(server.Request);
    }

    [Fact]
    public async Task Redirect_cannot_leave_the_allowed_networks()
    {
        await using var server = new LocalServer(static _ =>
            LocalServer.Response("302 Found\r\nLocation: http://127.0.0.2/", "")
        );

        var result = await ProbeAsync(new() { Http = $"http://{server.Address}" }, "127.0.0.1/32");

        Assert.StartsWith(
            "The servers may not probe 127.0.0.2: it is outside",
            result.Output,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("HTTP/1.1 200 secret", ": 200")]
    [InlineData("HTTP/1.1 500 secret", ": 500")]
    [InlineData("SSH-2.0-secret", "no valid HTTP response")]
    [InlineData("HTTP/1.1 200 OK\r\nsecret", "no valid HTTP response")]
    [InlineData("HTTP/1.1 302 Found\r\nLocation: /secret", "stopped after 10 redirects")]
    [InlineData("HTTP/1.1 302 Found\r\nLocation: ftp://secret", "is not an HTTP or HTTPS URL")]
    [InlineData("HTTP/1.1 302 Found\r\nLocation: http://127.0.0.1:1/secret", "connection refused")]
    public async Task Output_does_not_quote_the_response(string head, string ending)
    {
        await using var server = new LocalServer(_ =>
            $"{head}\r\nConnection: close\r\nContent-Length: 6\r\n\r\nsecret"
        );

        var result = await ProbeAsync(new() { Http = $"http://user:secret@{server.Address}" }, "127.0.0.1/32");

        Assert.EndsWith(ending, result.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", result.Output, StringComparison.Ordinal);
    }

    private static Task<ExternalResult> ProbeAsync(CheckType check, string allowed) =>
        new ExternalProber(
            TimeProvider.System,
            new Host(),
            openFilesMax: null,
            NullLogger<ExternalProber>.Instance
        ).ProbeAsync(check, new([IPNetwork.Parse(allowed)], [IPAddress.Parse(OtherServer)]), CancellationToken.None);

    private sealed class Host : IHostNetwork
    {
        public string HostName => "leader";

        public IReadOnlyList<InterfaceAddress> Addresses() =>
            [new("eth1", 2, IPAddress.Parse("192.0.2.7"), 24, IsUp: true, IsLoopback: false, HasDefaultRoute: false)];
    }
}
