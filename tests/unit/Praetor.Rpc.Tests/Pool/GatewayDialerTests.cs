using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Praetor.Model.Membership;
using Praetor.Rpc.Pool;
using Praetor.Rpc.Port;
using Xunit;

namespace Praetor.Rpc.Tests.Pool;

public sealed class GatewayDialerTests
{
    private static readonly ServerAddress Server = new("s1", "dc2", "192.0.2.1:8300", UsesTls: false);
    private static readonly DnsEndPoint Closed = new("127.0.0.1", 1);

    [Fact]
    public async Task Server_of_another_datacenter_is_dialed_by_name_through_the_first_gateway_that_responds()
    {
        using var gateway = new TcpListener(IPAddress.Loopback, 0);
        gateway.Start();
        var handshakes = new List<string>();
        var tls = new PortTls
        {
            ConnectNative = (connection, server, protocol, _) =>
            {
                handshakes.Add($"{server.Name} {protocol}");
                return ValueTask.FromResult(new SslStream(connection));
            },
        };
        var dialer = CreateDialer(tls, Closed, new("localhost", ((IPEndPoint)gateway.LocalEndpoint).Port));

        await (await dialer.DialAsync(Server, ConnectionKind.Grpc, CancellationToken.None)).DisposeAsync();

        using var accepted = await gateway.AcceptSocketAsync(CancellationToken.None);
        Assert.Equal(["s1 consul/rpc-grpc"], handshakes);
        Assert.Equal(0, await accepted.ReceiveAsync(new byte[1], CancellationToken.None));
    }

    [Fact]
    public async Task Failure_says_what_is_missing_or_which_gateway_was_tried()
    {
        var tls = new PortTls { ConnectNative = static (_, _, _, _) => throw new InvalidOperationException() };

        Assert.Contains("cert_file", await FaultAsync(CreateDialer(PortTls.Off, Closed)), StringComparison.Ordinal);
        Assert.Contains("-expose-servers", await FaultAsync(CreateDialer(tls)), StringComparison.Ordinal);
        Assert.Contains(
            "mesh gateway 127.0.0.1:1",
            await FaultAsync(CreateDialer(tls, Closed)),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "mesh gateway xx",
            await FaultAsync(CreateDialer(tls, new DnsEndPoint(new string('x', 300), 1))),
            StringComparison.Ordinal
        );
    }

    private static async Task<string> FaultAsync(ServerDialer dialer) =>
        (
            await Assert.ThrowsAsync<IOException>(() =>
                dialer.DialAsync(Server, ConnectionKind.Calls, CancellationToken.None).AsTask()
            )
        ).Message;

    private static ServerDialer CreateDialer(PortTls tls, params DnsEndPoint[] gateways) =>
        new(() => tls, TimeProvider.System)
        {
            Gateways = new("dc1", _ => gateways, () => tls, IPAddress.Loopback, TimeProvider.System),
        };
}
