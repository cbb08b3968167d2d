using System.Net;
using System.Net.Sockets;
using Praetor.Grpc.Calling;
using Praetor.Model.Membership;
using Praetor.Model.Subscriptions;
using Praetor.Rpc.Pool;
using Praetor.Rpc.Port;
using Xunit;

namespace Praetor.Grpc.Tests.Calling;

public sealed class KeepaliveTests
{
    private static readonly byte[] EmptySettingsFrame = [0, 0, 0, 4, 0, 0, 0, 0, 0];

    [Fact]
    public async Task Subscription_ends_when_the_server_does_not_respond_to_a_keepalive()
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var second = TimeSpan.FromSeconds(1);
        using var client = new GrpcClient(
            new ServerDialer(static () => new PortTls(), TimeProvider.System),
            second,
            second
        );
        var server = new ServerAddress("s1", "dc1", $"{listener.LocalEndpoint}", UsesTls: false);

        var first = client.SubscribeAsync(server, new SubscribeRequest(), limit.Token).FirstAsync(limit.Token);
        using var silent = await listener.AcceptSocketAsync(limit.Token);
        await silent.SendAsync(EmptySettingsFrame, limit.Token);

        Assert.Equal(CallCode.Unavailable, Assert.IsType<SubscriptionEnd>(await first).Status.Code);
        Assert.False(limit.IsCancellationRequested);
    }
}
