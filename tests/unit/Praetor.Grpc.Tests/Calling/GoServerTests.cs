using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Praetor.Grpc.Calling;
using Praetor.Model.Membership;
using Praetor.Model.Subscriptions;
using Praetor.Rpc.Pool;
using Praetor.Rpc.Port;
using Xunit;

namespace Praetor.Grpc.Tests.Calling;

/// <summary>
/// Our gRPC client against a server of Google's library for Go, which Consul's servers use: the program of
/// tests/end-to-end/go-partner.
/// </summary>
[Trait("Needs", "Go")]
public sealed class GoServerTests
{
    // An instance and the end of the snapshot, as a Consul server sent them.
    private const string Instance =
        "0815524712450a1912026e311a0831302e302e302e3122036463313a040815101512281204776562311a03776562385042040801100"
        + "15a083a00420052006a006200720408151015820100";
    private const string End = "08151001";

    [Fact]
    public async Task Subscription_at_a_Go_server_delivers_its_events()
    {
        var program = Environment.GetEnvironmentVariable("PRAETOR_GO_PARTNER");
        Assert.SkipUnless(File.Exists(program), "PRAETOR_GO_PARTNER does not name the test partner");
        var address = FreeAddress();
        using var server = Process.Start(
            new ProcessStartInfo(program, ["grpc-server", "-addr", address, Instance, End])
            {
                RedirectStandardOutput = true,
            }
        )!; // Not null: no shell is used.
        try
        {
            // It says that it listens.
            await server.StandardOutput.ReadLineAsync();
            using var client = new GrpcClient(
                new ServerDialer(static () => new PortTls(), TimeProvider.System),
                TimeSpan.FromSeconds(30),
                TimeSpan.FromSeconds(20)
            );
            using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(60));
            await using var events = client
                .SubscribeAsync(
                    new ServerAddress("go", "dc1", address, UsesTls: false),
                    new SubscribeRequest { Topic = SubscriptionTopic.ServiceHealth, Key = "web" },
                    limit.Token
                )
                .GetAsyncEnumerator(limit.Token);

            Assert.True(await events.MoveNextAsync());
            var change = Assert.IsType<InstancesChanged>(events.Current);
            Assert.Equal("n1", Assert.Single(change.Changes).Instance.Node?.Name);
            Assert.True(await events.MoveNextAsync());
            Assert.Equal(new SnapshotEnd(21), events.Current);
        }
        finally
        {
            server.Kill();
        }
    }

    private static string FreeAddress()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return socket.LocalEndPoint!.ToString()!; // It is bound.
    }
}
