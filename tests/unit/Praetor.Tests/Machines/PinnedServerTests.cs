using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Certificates.Connections;
using Praetor.Foundation.Limits;
using Praetor.Machines;
using Praetor.Model.Machines;
using Praetor.Model.Rpc;
using Praetor.Rpc.Port;
using Praetor.ServerCalls;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Tests.Machines;

/// <summary>
/// Goal: the secret of a join token is sent only to a server of the CA that the token pins. Method: a server port on
/// loopback offers a CA bundle, presents a certificate chain, admits every client, and records the requests that it
/// receives.
/// </summary>
public sealed class PinnedServerTests : IDisposable
{
    private const string Secret = "11111111-2222-3333-4444-555555555555";
    private const string ServerName = "server.dc1.consul";
    private const string WrongPin = "does not match the CA in the join token";
    private const string UnknownCA = "certificate signed by unknown authority";

    private readonly TestCA _pinned = TestCA.Root();

    // It has the same subject as the pinned CA, and another key.
    private readonly TestCA _attacker = TestCA.Root();

    public void Dispose()
    {
        _pinned.Dispose();
        _attacker.Dispose();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Server_of_the_pinned_CA_receives_the_secret_in_the_second_request(bool hasIntermediate)
    {
        using var intermediate = _pinned.Intermediate();
        var certificate = hasIntermediate
            ? BuildChain(intermediate.Issue(ServerName), intermediate.Pem)
            : BuildChain(_pinned.Issue(ServerName));
        var server = new RecordingServer(_pinned.Pem, certificate);

        var result = await JoinAsync(server);

        Assert.Null(result.Error);
        Assert.Equal(_pinned.Pem, result.Value.CACertificates);
        Assert.Equal([("", ""), (Secret, "new-node")], server.Requests);
    }

    [Theory]
    [InlineData("attacker")]
    [InlineData("pinned attacker")]
    [InlineData("attacker pinned")]
    [InlineData("")]
    public async Task Server_that_offers_another_CA_bundle_is_rejected(string bundle)
    {
        var pems = bundle
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(name => name == "pinned" ? _pinned.Pem : _attacker.Pem);

        await AssertRejectedAsync(new(string.Join('\n', pems), BuildChain(_attacker.Issue(ServerName))), WrongPin);
    }

    /// <summary>The CA certificate is public, so an attacker can offer it and can append it to a chain.</summary>
    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(true, true)]
    public async Task Server_that_only_repeats_the_pinned_CA_is_rejected(bool sendsOwnRoot, bool sendsPinnedRoot)
    {
        var chain = BuildChain(
            _attacker.Issue(ServerName),
            sendsOwnRoot ? _attacker.Pem : "",
            sendsPinnedRoot ? _pinned.Pem : ""
        );

        await AssertRejectedAsync(new(_pinned.Pem, chain), UnknownCA);
    }

    [Theory]
    [InlineData("client.dc1.consul")]
    [InlineData("server.dc2.consul")]
    public async Task Certificate_of_the_pinned_CA_for_another_name_is_rejected(string name) =>
        await AssertRejectedAsync(new(_pinned.Pem, BuildChain(_pinned.Issue(name))), $"not {ServerName}");

    [Fact]
    public async Task Expired_certificate_of_the_pinned_CA_is_rejected()
    {
        _pinned.Validity = (_pinned.Validity.From, _pinned.Validity.From.AddDays(1));

        await AssertRejectedAsync(new(_pinned.Pem, BuildChain(_pinned.Issue(ServerName))), "certificate has expired");
    }

    private static OwnCertificate BuildChain((string Certificate, string Key) leaf, params string[] further) =>
        OwnCertificate.FromPem(string.Join('\n', [leaf.Certificate, .. further]), leaf.Key);

    private async Task AssertRejectedAsync(RecordingServer server, string reason)
    {
        var result = await JoinAsync(server);

        // The only request is the one for the CA bundle, which has neither the secret nor the node name.
        Assert.Equal([("", "")], server.Requests);
        Assert.Contains(reason, result.Error?.Text, StringComparison.Ordinal);
        // `join` does not retry an error of this kind.
        Assert.Equal(RpcErrorKind.Other, result.Error?.Kind);
    }

    private async Task<RpcResult<(Admission Admission, string CACertificates)>> JoinAsync(RecordingServer server)
    {
        var options = new ServerPortOptions
        {
            Address = FreeAddress(),
            LinkFor = _ => server,
            Queue = FairQueue.CreateForProcess(TimeProvider.System),
            Raft = static (_, _) => Task.CompletedTask,
            Tls = () => new PortTls { AcceptInsecure = server.AcceptAsync },
        };
        var token = new JoinToken
        {
            IsForServers = false,
            Datacenter = "dc1",
            Secret = Secret,
            Pin = JoinToken.ComputePin(_pinned.Pem),
            Servers = [$"{options.Address}"],
        };
        using var port = new ServerPort(options, new TimerClock(), NullLogger<ServerPort>.Instance);
        using var stop = new CancellationTokenSource();
        port.Bind();
        var running = port.RunAsync(stop.Token);

        var result = await new PinnedServer(token, options.Address).JoinAsync("new-node", stop.Token);

        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        return result;
    }

    private static IPEndPoint FreeAddress()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return Assert.IsType<IPEndPoint>(socket.LocalEndPoint);
    }

    private sealed class RecordingServer(string bundle, OwnCertificate certificate) : IServerLink
    {
        public ConcurrentQueue<(string Secret, string Node)> Requests { get; } = new();

        public async ValueTask<SslStream> AcceptAsync(Stream connection, CancellationToken cancellationToken)
        {
            var tls = new SslStream(connection);
            var options = new TlsServer { Certificate = certificate, ClientTrust = null }.Options(static _ => { });
            await tls.AuthenticateAsServerAsync(options, cancellationToken);
            return tls;
        }

        public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
            RpcMethod<TRequest, TReply> method,
            TRequest request,
            CancellationToken cancellationToken
        )
        {
            var received = Assert.IsType<MachineRequest>(request);
            Requests.Enqueue((received.Token, received.Node));
            object[] replies = [new MachineCACertificates { Pem = bundle }, new Admission()];
            return new(RpcResult.Success(replies.OfType<TReply>().Single()));
        }
    }
}
