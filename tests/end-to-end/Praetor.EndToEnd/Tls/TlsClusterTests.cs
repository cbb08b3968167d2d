using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Tls;

/// <summary>
/// Goal: a cluster whose agents verify each other's certificates works as one without TLS, and rejects other clients.
/// Method: real processes with the certificates that our own commands make.
/// </summary>
public sealed class TlsClusterTests
{
    private static readonly byte[] StartsTls = [3];
    private static readonly byte[] StartsTlsWithoutCertificate = [7];
    private static readonly byte[] Calls = [0];
    private static readonly byte[] Raft = [1];

    /// <summary>A call without an argument: {"ServiceMethod": "Status.Ping", "Seq": 0} and {} in msgpack.</summary>
    private static readonly byte[] Ping =
    [
        0x82,
        .. "\u00ADServiceMethod\u00ABStatus.Ping\u00A3Seq".Select(static letter => (byte)letter),
        0x00,
        0x80,
    ];

    [Fact]
    public async Task Servers_and_a_client_agent_work_with_mutual_TLS()
    {
        using var files = await CertificateFiles.CreateAsync();
        await files.RunAsync("cert", "create", "-server");
        await files.RunAsync("cert", "create", "-client");
        await using var first = Agent(files, "s1", "server", join: null);
        await using var second = Agent(files, "s2", "server", first);
        await using var third = Agent(files, "s3", "server", first);
        await using var client = Agent(files, "c1", "client", first);
        await Task.WhenAll(first.StartAsync(), second.StartAsync(), third.StartAsync());
        await client.StartAsync();

        // Through the client agent to a server, and from a follower to the leader.
        foreach (var agent in new[] { client, first, second, third })
        {
            Assert.True(await agent.PutAsync("/v1/kv/tls", "x"));
        }

        // Client agents follow the health of services by gRPC.
        using var health = await client.Http.GetAsync("/v1/health/service/consul?index=1");
        Assert.Equal(["streaming"], health.Headers.GetValues("X-Consul-Query-Backend"));

        // A snapshot has a connection of its own, and one side stops sending before the other.
        var archive = await client.Http.GetByteArrayAsync("/v1/snapshot");
        Assert.True(await client.PutAsync("/v1/kv/tls", "later"));
        using var restored = await client.Http.PutAsync("/v1/snapshot", new ByteArrayContent(archive));
        restored.EnsureSuccessStatusCode();
        Assert.Equal("x", await client.Http.GetStringAsync("/v1/kv/tls?raw"));

        using (var plain = new TcpClient("127.0.0.1", first.ServerPort))
        {
            await plain.GetStream().WriteAsync(Calls);
            Assert.True(await IsClosedAsync(plain.GetStream()));
        }

        // The certificate of a client agent has the same CA as a server's, and must not make its owner a leader.
        await using (var outsider = await ConnectAsync(first, files, StartsTls))
        {
            await outsider.WriteAsync(Raft);
            Assert.True(await IsClosedAsync(outsider));
        }

        await using (var outsider = await ConnectAsync(first, files, [], "consul/raft"))
        {
            Assert.True(await IsClosedAsync(outsider));
        }

        // Calls succeed, also if the client chooses them by ALPN, as through a mesh gateway.
        await using var caller = await ConnectAsync(first, files, [], "consul/rpc-single");
        await caller.WriteAsync(Ping);
        Assert.False(await IsClosedAsync(caller));

        // An agent that has no certificate yet may connect to ask for one; other calls return an error.
        await using var newcomer = await ConnectAsync(first, files: null, StartsTlsWithoutCertificate);
        await newcomer.WriteAsync(Ping);
        Assert.False(await IsClosedAsync(newcomer));
    }

    /// <summary>Connects with the certificate of a client agent.</summary>
    /// <param name="server">The server.</param>
    /// <param name="files">The certificates; null to connect without one.</param>
    /// <param name="begin">What is sent before the handshake.</param>
    /// <param name="protocol">The kind of the connection by ALPN; null chooses none.</param>
    private static async Task<SslStream> ConnectAsync(
        AgentProcess server,
        CertificateFiles? files,
        byte[] begin,
        string? protocol = null
    )
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(IPAddress.Loopback, server.ServerPort);
        var stream = new NetworkStream(socket, ownsSocket: true);
        await stream.WriteAsync(begin);
        using var certificate = files?.Load("dc1-client-consul-0");
        var tls = new SslStream(stream);
        await tls.AuthenticateAsClientAsync(
            new SslClientAuthenticationOptions
            {
                TargetHost = "server.dc1.consul",
                ClientCertificates = certificate is null ? null : [certificate],
                ApplicationProtocols = protocol is null ? null : [new SslApplicationProtocol(protocol)],
#pragma warning disable CA5359 // The server is the one under test.
                RemoteCertificateValidationCallback = static (_, _, _, _) => true,
#pragma warning restore CA5359
            }
        );
        return tls;
    }

    private static async Task<bool> IsClosedAsync(Stream stream)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        try
        {
            return await stream.ReadAsync(new byte[1], limit.Token) == 0;
        }
        catch (IOException)
        {
            return true;
        }
    }

    private static AgentProcess Agent(CertificateFiles files, string name, string kind, AgentProcess? join) =>
        new(_ => new JsonObject
        {
            ["node_name"] = name,
            ["server"] = kind == "server",
            ["bootstrap_expect"] = kind == "server" ? 3 : 0,
            ["retry_join"] = join is null ? [] : new JsonArray($"127.0.0.1:{join.SerfLanPort}"),
            ["tls"] = new JsonObject
            {
                ["defaults"] = files.BuildFileSettings($"dc1-{kind}-consul-0"),
                ["internal_rpc"] = new JsonObject
                {
                    ["verify_incoming"] = true,
                    ["verify_outgoing"] = true,
                    ["verify_server_hostname"] = true,
                },
            },
        });
}
