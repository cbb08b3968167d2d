using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Foundation.Limits;
using Praetor.Model.AutoConfig;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Rpc.Pool;
using Praetor.Rpc.Port;
using Praetor.ServerCalls;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Logging;
using Xunit;

namespace Praetor.Rpc.Tests.Port;

/// <summary>The server port over a real socket, with a clock that the test moves.</summary>
public sealed class ServerPortTests : IServerLink
{
    /// <summary>Anyone can open such a connection, without a certificate, and must not be able to keep it.</summary>
    [Fact]
    public async Task Insecure_TLS_RPC_connection_is_closed_when_it_is_idle_after_its_handshake()
    {
        using var certificate = SelfSigned();
        var accepted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var clock = new TimerClock();
        var options = new ServerPortOptions
        {
            Address = FreeAddress(),
            LinkFor = _ => this,
            Queue = FairQueue.CreateForProcess(TimeProvider.System),
            Raft = static (_, _) => Task.CompletedTask,
            Tls = () => new PortTls { AcceptInsecure = AcceptAsync },
        };
        using var log = new LogRecorder();
        using var port = new ServerPort(options, clock, log.CreateLogger<ServerPort>());
        using var stop = new CancellationTokenSource();
        port.Bind();
        var running = port.RunAsync(stop.Token);
        await using var client = await ConnectAsync(options.Address, certificate);
        await accepted.Task;

        // The test cannot see when the server sets its timer, so it moves the clock until the read ends and the reason
        // is logged.
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        var reading = client.ReadAsync(new byte[1], timeout.Token).AsTask();
        while (!(reading.IsCompleted && log.Lines.Count > 0) && !timeout.IsCancellationRequested)
        {
            clock.Advance(options.HandshakeTimeout);
            await Task.Delay(10);
        }

        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        Assert.False(reading.IsCanceled, "The server did not close the connection.");
        Assert.Equal(0, await reading);
        // Bug: `join` failed with "the server closed the connection", and the server's log had no reason.
        Assert.Contains("limits.rpc_handshake_timeout", Assert.Single(log.Lines).Text, StringComparison.Ordinal);

        async ValueTask<SslStream> AcceptAsync(Stream connection, CancellationToken cancellationToken)
        {
            var tls = new SslStream(connection);
            await tls.AuthenticateAsServerAsync(new() { ServerCertificate = certificate }, cancellationToken);
            accepted.SetResult();
            return tls;
        }
    }

    [Theory]
    [InlineData(100, "answered")]
    [InlineData(70_000, "127.0.0.1")]
    public async Task Caller_without_a_certificate_gets_only_its_two_methods_and_a_small_request(
        int length,
        string error
    )
    {
        using var certificate = SelfSigned();
        var tls = new PortTls { AcceptInsecure = AcceptAsync, Connect = SecureAsync };
        var options = new ServerPortOptions
        {
            Address = FreeAddress(),
            LinkFor = _ => this,
            Queue = FairQueue.CreateForProcess(TimeProvider.System),
            Raft = static (_, _) => Task.CompletedTask,
            Tls = () => tls,
        };
        var clock = new TimerClock();
        using var port = new ServerPort(options, clock, NullLogger<ServerPort>.Instance);
        using var stop = new CancellationTokenSource();
        port.Bind();
        var running = port.RunAsync(stop.Token);
        var link = new FirstCallLink(
            new ServerDialer(() => tls, clock),
            new("s", "dc1", $"{options.Address}", UsesTls: true),
            clock
        );

        var signed = await link.CallAsync(AutoConfigMethods.Sign, new() { CSR = new string('x', length) }, stop.Token);
        var other = await link.CallAsync(CAMethods.Roots, new(), stop.Token);

        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        Assert.StartsWith(error, signed.Error?.Text, StringComparison.Ordinal);
        Assert.Equal("rpc: can't find service ConnectCA.Roots", other.Error?.Text);

        async ValueTask<SslStream> AcceptAsync(Stream connection, CancellationToken cancellationToken)
        {
            var secured = new SslStream(connection);
            await secured.AuthenticateAsServerAsync(new() { ServerCertificate = certificate }, cancellationToken);
            return secured;
        }

        async ValueTask<SslStream> SecureAsync(
            Stream connection,
            string datacenter,
            CancellationToken cancellationToken
        )
        {
            var secured = new SslStream(connection, false, (_, shown, _, _) => certificate.Equals(shown));
            await secured.AuthenticateAsClientAsync(new() { TargetHost = datacenter }, cancellationToken);
            return secured;
        }
    }

    [Fact]
    public async Task Connections_that_fail_do_not_fill_the_log()
    {
        using var log = new LogRecorder();
        var options = new ServerPortOptions
        {
            Address = FreeAddress(),
            LinkFor = _ => this,
            Queue = FairQueue.CreateForProcess(TimeProvider.System),
            Raft = static (_, _) => Task.CompletedTask,
        };
        using var port = new ServerPort(options, new TimerClock(), log.CreateLogger<ServerPort>());
        using var stop = new CancellationTokenSource();
        port.Bind();
        var running = port.RunAsync(stop.Token);

        for (var round = 0; round < 90; round++)
        {
            using var client = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            await client.ConnectAsync(options.Address);
            await client.SendAsync(new byte[] { 99 });
            Assert.Equal(0, await client.ReceiveAsync(new byte[1]));
        }

        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        Assert.Equal(60, log.Lines.Count);
    }

    ValueTask<RpcResult<TReply>> IServerLink.CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) => ValueTask.FromResult<RpcResult<TReply>>(RpcError.Invalid("answered"));

    private static async Task<SslStream> ConnectAsync(IPEndPoint address, X509Certificate2 expected)
    {
        var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(address);
        await socket.SendAsync(new byte[] { 7 });
        var tls = new SslStream(
            new NetworkStream(socket, ownsSocket: true),
            false,
            (_, shown, _, _) => expected.Equals(shown)
        );
        await tls.AuthenticateAsClientAsync("server");
        return tls;
    }

    private static X509Certificate2 SelfSigned()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var now = DateTimeOffset.UtcNow;
        return new CertificateRequest("CN=server", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            now.AddDays(-1),
            now.AddDays(1)
        );
    }

    internal static IPEndPoint FreeAddress()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return (IPEndPoint)socket.LocalEndPoint!; // It is bound.
    }
}
