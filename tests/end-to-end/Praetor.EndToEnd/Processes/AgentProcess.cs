using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Praetor.EndToEnd.Processes;

/// <summary>A real agent, in a process and directory of its own, on free ports of the loopback.</summary>
internal sealed class AgentProcess : IAsyncDisposable
{
    private readonly HttpClient _http;
    private Program? _program;

    /// <param name="configure">Gives the configuration that the test needs beside the usual one.</param>
    /// <param name="isOnSocket">
    /// Whether its HTTP API is on a unix socket, which also reaches an agent in a network of its own.
    /// </param>
    public AgentProcess(Func<AgentProcess, JsonObject>? configure = null, bool isOnSocket = false)
    {
        DirectoryPath = Directory.CreateTempSubdirectory("praetor-").FullName;
        (HttpPort, DnsPort, ServerPort, SerfLanPort, SerfWanPort) = (
            Ports.Free(),
            Ports.Free(),
            Ports.Free(),
            Ports.Free(),
            Ports.Free()
        );
        _http = new HttpClient(isOnSocket ? OnSocket(HttpSocket) : new SocketsHttpHandler())
        {
            BaseAddress = new Uri($"http://127.0.0.1:{HttpPort}"),
        };
        Directory.CreateDirectory(ConfigDir);
        WriteConfig("00-base.json", Base());
        if (isOnSocket)
        {
            WriteConfig(
                "10-socket.json",
                new JsonObject { ["addresses"] = new JsonObject { ["http"] = $"unix://{HttpSocket}" } }
            );
        }

        if (configure is not null)
        {
            WriteConfig("50-test.json", configure(this));
        }
    }

    public string DirectoryPath { get; }

    public string ConfigDir => Path.Combine(DirectoryPath, "config.d");

    public string DataDir => Path.Combine(DirectoryPath, "data");

    private string HttpSocket => Path.Combine(DirectoryPath, "http.sock");

    public int HttpPort { get; }

    public int DnsPort { get; }

    public int ServerPort { get; }

    public int SerfLanPort { get; }

    public int SerfWanPort { get; }

    public Program Process => _program ?? throw new InvalidOperationException("The agent is not started.");

    public HttpClient Http => _http;

    public void WriteConfig(string name, JsonNode content) =>
        File.WriteAllText(Path.Combine(ConfigDir, name), content.ToJsonString());

    /// <summary>Starts it and does not wait.</summary>
    public void Start(params string[] wrapper)
    {
        IEnumerable<string> command = [.. wrapper, Repository.Binary, "agent", "-config-dir", ConfigDir];
        _program = Program.Start(command.First(), command.Skip(1), DirectoryPath);
    }

    /// <summary>Starts it and waits until it knows a leader and responds.</summary>
    public async Task StartAsync(params string[] wrapper)
    {
        Start(wrapper);
        await Eventually.HoldsAsync(
            "the agent knows a leader",
            async () =>
            {
                Assert.False(Process.HasExited, $"The agent ended:\n{Process.Errors}{Process.Output}");
                return await _http.GetStringAsync("/v1/status/leader");
            },
            static leader => leader.Length > 2
        );
    }

    /// <summary>kill -9, as a crash or the kernel does it.</summary>
    public Task KillAsync() => Process.KillAsync();

    public async Task<bool> PutAsync(string path, string body)
    {
        using var response = await _http.PutAsync(path, new StringContent(body));
        var text = await response.Content.ReadAsStringAsync();
        Assert.True(response.StatusCode == HttpStatusCode.OK, $"PUT {path}: {(int)response.StatusCode} {text}");
        return text.Trim() is "true" or "";
    }

    public async Task<JsonNode> GetJsonAsync(string path) =>
        JsonNode.Parse(await _http.GetStringAsync(path)) ?? throw new JsonException($"GET {path} returned null");

    public async ValueTask DisposeAsync()
    {
        if (_program is not null)
        {
            await _program.DisposeAsync();
        }

        _http.Dispose();
        Directory.Delete(DirectoryPath, recursive: true);
    }

    private static SocketsHttpHandler OnSocket(string path) =>
        new()
        {
            ConnectCallback = async (_, cancellationToken) =>
            {
                var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
                try
                {
                    await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellationToken);
                    return new NetworkStream(socket, ownsSocket: true);
                }
                catch
                {
                    socket.Dispose();
                    throw;
                }
            },
        };

    private JsonObject Base() =>
        new()
        {
            ["server"] = true,
            ["bootstrap_expect"] = 1,
            ["node_name"] = "alpha",
            ["datacenter"] = "dc1",
            ["data_dir"] = DataDir,
            ["bind_addr"] = "127.0.0.1",
            ["client_addr"] = "127.0.0.1",
            ["disable_update_check"] = true,
            ["performance"] = new JsonObject { ["raft_multiplier"] = 1 },
            ["ports"] = new JsonObject
            {
                ["http"] = HttpPort,
                ["dns"] = DnsPort,
                ["server"] = ServerPort,
                ["serf_lan"] = SerfLanPort,
                ["serf_wan"] = SerfWanPort,
                ["grpc"] = -1,
                ["grpc_tls"] = -1,
            },
        };
}
