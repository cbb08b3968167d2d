using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Durability;

/// <summary>
/// Goal: clients that ask for much and read nothing cannot take the agent's memory.
/// Method: 20 MB of keys, many clients that never read their response, and the agent's resident memory while others are
/// served.
/// </summary>
public sealed class SlowClientTests
{
    private const int ClientCount = 300;
    private const int BytesPerClientMax = 400 * 1024;

    // While the kernel's buffers fill, garbage adds up to about 600 KB for each client. A whole response has 27 MB.
    private const int PeakBytesPerClientMax = 2 * 1024 * 1024;

    [Fact]
    public async Task Clients_that_do_not_read_hold_little_memory()
    {
        await using var agent = new AgentProcess(_ => new JsonObject
        {
            ["limits"] = new JsonObject { ["http_max_conns_per_client"] = 1000 },
        });
        await agent.StartAsync();
        for (var i = 0; i < 40; i++)
        {
            Assert.True(await agent.PutAsync($"/v1/kv/large/{i}", new string('x', 500_000)));
        }

        var before = Resident(agent);
        var clients = Enumerable.Range(0, ClientCount).Select(_ => Ask(agent.HttpPort)).ToList();
        foreach (var client in clients)
        {
            // The response has begun: the agent now holds for this client whatever it will hold.
            Assert.True(await client.ReceiveAsync(new byte[1]) > 0);
        }

        Assert.Equal("x", (await agent.Http.GetStringAsync("/v1/kv/large/1?raw"))[..1]);
        var perClient = (Resident(agent) - before) / ClientCount;
        Assert.True(perClient < PeakBytesPerClientMax, $"{perClient} bytes for each client");
        await Eventually.HoldsAsync(
            "the agent holds little memory for each client",
            () => Task.FromResult((Resident(agent) - before) / ClientCount),
            static held => held < BytesPerClientMax
        );
        clients.ForEach(client => client.Dispose());
    }

    private static Socket Ask(int port)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp)
        {
            ReceiveBufferSize = 4096,
        };
        socket.Connect(new IPEndPoint(IPAddress.Loopback, port));
        socket.Send(Encoding.ASCII.GetBytes("GET /v1/kv/large?recurse HTTP/1.1\r\nHost: localhost\r\n\r\n"));
        return socket;
    }

    private static long Resident(AgentProcess agent)
    {
        using var process = System.Diagnostics.Process.GetProcessById(agent.Process.Id);
        return process.WorkingSet64;
    }
}
