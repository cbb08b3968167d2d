using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;

namespace Praetor.XdsReplay;

/// <summary>An agent in a process of its own, with the addresses of its configuration and free ports.</summary>
public sealed class RunningAgent : IAsyncDisposable
{
    /// <summary>For anything that must happen: long enough for a debug build on a busy host.</summary>
    public static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(
        int.TryParse(Environment.GetEnvironmentVariable("XDS_WAIT_SECONDS"), out var seconds) ? seconds : 60
    );

    // Below the ports that the system gives to outgoing connections.
    private static readonly int[] LastPort = [10_000 + (Environment.ProcessId % 20 * 1000)];

    private readonly string _directory = Directory.CreateTempSubdirectory("praetor-xds-").FullName;
    private readonly StringBuilder _log = new();
    private readonly HttpClient _http = new();
    private readonly JsonObject _config;

    /// <param name="binary">The executable.</param>
    /// <param name="config">
    /// Its configuration, without ports. It is a server in <c>-dev</c> mode unless it says <c>server</c>.
    /// </param>
    /// <param name="first">The agent that it joins, if its configuration names any.</param>
    public RunningAgent(string binary, JsonObject config, RunningAgent? first = null)
    {
        _config = config.DeepClone().AsObject();
        _config["ports"] = new JsonObject(
            ((string[])["http", "grpc", "grpc_tls", "server", "serf_lan", "serf_wan"]).Select(static it =>
                KeyValuePair.Create(it, (JsonNode?)FreePort())
            )
        )
        {
            ["dns"] = -1,
        };
        foreach (var (key, port) in new[] { ("retry_join", "serf_lan"), ("retry_join_wan", "serf_wan") })
        {
            if (_config[key] is JsonArray and [var host])
            {
                _config[key] = new JsonArray($"{host}:{first?.GetPort(port)}");
            }
        }

        if (_config["connect"]?["enable_mesh_gateway_wan_federation"] is not null)
        {
            // The recorded endpoints have this port.
            _config["ports"]!["server"] = 8300;
            WriteServerCertificate(binary);
        }

        File.WriteAllText(Path.Combine(_directory, "agent.json"), _config.ToJsonString());
        string[] arguments =
        [
            "agent",
            _config.ContainsKey("server") ? "-data-dir=data" : "-dev",
            "-config-file=agent.json",
        ];
        Process = Process.Start(
            new ProcessStartInfo(binary, arguments)
            {
                WorkingDirectory = _directory,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        Process.OutputDataReceived += Keep;
        Process.ErrorDataReceived += Keep;
        Process.BeginOutputReadLine();
        Process.BeginErrorReadLine();
    }

    public Process Process { get; }

    public string Host => _config["client_addr"]?.ToString() ?? "127.0.0.1";

    /// <summary>The management token; empty without access control.</summary>
    public string RootToken => _config["acl"]?["tokens"]?["initial_management"]?.ToString() ?? "";

    /// <summary>The warnings and errors that it has logged.</summary>
    public string Log
    {
        get
        {
            lock (_log)
            {
                return _log.ToString();
            }
        }
    }

    public int GetPort(string name) => (int)_config["ports"]![name]!;

    /// <summary>Waits until it has a leader, a CA and its own node in the catalog.</summary>
    public async Task ReadyAsync()
    {
        await UntilAsync("/v1/connect/ca/roots", "BEGIN CERTIFICATE");
        await UntilAsync($"/v1/health/node/{_config["node_name"]}", "serfHealth");
    }

    /// <summary>Repeats a GET until the response has a text.</summary>
    public async Task UntilAsync(string path, string text)
    {
        for (var waited = Stopwatch.StartNew(); waited.Elapsed < WaitMax && !Process.HasExited; await Task.Delay(10))
        {
            try
            {
                if (
                    Encoding
                        .UTF8.GetString((await CallAsync("GET", path, null, RootToken)).Body)
                        .Contains(text, StringComparison.Ordinal)
                )
                {
                    return;
                }
            }
            catch (HttpRequestException)
            {
                // It does not listen yet.
            }
        }

        if (Process.HasExited)
        {
            // Waits for the rest of its output.
            await Process.WaitForExitAsync();
            throw new ReplayException($"the agent has ended with status {Process.ExitCode}\n{Log}");
        }

        throw new ReplayException($"{path} has never returned {text}\n{Log}");
    }

    public async Task<(int Status, byte[] Body)> CallAsync(string method, string path, byte[]? body, string token)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), $"http://{Host}:{GetPort("http")}{path}")
        {
            Content = body is null ? null : new ByteArrayContent(body),
        };
        request.Headers.Add("X-Consul-Token", token);
        using var response = await _http.SendAsync(request);
        return ((int)response.StatusCode, await response.Content.ReadAsByteArrayAsync());
    }

    /// <summary>
    /// Makes a call as recordings have it: method, path, body, token, and the status that it must get or the text to
    /// wait for.
    /// </summary>
    /// <returns>The body of the response; nothing after a wait.</returns>
    public async Task<byte[]> PlayAsync(JsonNode call)
    {
        var path = call["path"]!.ToString();
        if (call["until"] is { } text)
        {
            await UntilAsync(path, text.ToString());
            return [];
        }

        var body = call["body"] is { } json ? Encoding.UTF8.GetBytes(json.ToJsonString()) : null;
        var (status, response) = await CallAsync(
            call["method"]!.ToString(),
            path,
            body,
            call["token"]?.ToString() ?? ""
        );
        if (call["status"] is { } recorded && (int)recorded != status)
        {
            throw new ReplayException(
                $"{path}: recorded status {recorded}, got {status} {Encoding.UTF8.GetString(response)}"
            );
        }

        return response;
    }

    /// <summary>A PUT with the management token, which must succeed.</summary>
    public Task PutAsync(string path, string json = "{}") =>
        PlayAsync(
            new JsonObject
            {
                ["method"] = "PUT",
                ["path"] = path,
                ["body"] = JsonNode.Parse(json),
                ["token"] = RootToken,
                ["status"] = 200,
            }
        );

    public async ValueTask DisposeAsync()
    {
        Process.Kill();
        await Process.WaitForExitAsync();
        Process.Dispose();
        _http.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    /// <summary>The files that the recorded configuration names.</summary>
    private void WriteServerCertificate(string binary)
    {
        foreach (var arguments in (string[])["tls ca create", $"tls cert create -server -node {_config["node_name"]}"])
        {
            using var command = Process.Start(
                new ProcessStartInfo(binary, arguments) { WorkingDirectory = _directory, RedirectStandardOutput = true }
            )!;
            command.WaitForExit();
        }

        File.Move(Path.Combine(_directory, "consul-agent-ca.pem"), Path.Combine(_directory, "rpc-ca.pem"));
        File.Move(Path.Combine(_directory, "dc1-server-consul-0.pem"), Path.Combine(_directory, "rpc-cert.pem"));
        File.Move(Path.Combine(_directory, "dc1-server-consul-0-key.pem"), Path.Combine(_directory, "rpc-key.pem"));
    }

    private void Keep(object sender, DataReceivedEventArgs line)
    {
        lock (_log)
        {
            _log.Append(
                line.Data is { } text && (text.Contains('[', StringComparison.Ordinal) || !text.StartsWith(' '))
                    ? text + "\n"
                    : ""
            );
        }
    }

    private static int FreePort()
    {
        while (true)
        {
            var port = 10_000 + (Interlocked.Increment(ref LastPort[0]) % 20_000);
            try
            {
                using var probe = new Socket(SocketType.Stream, ProtocolType.Tcp);
                probe.Bind(new IPEndPoint(IPAddress.Any, port));
                return port;
            }
            catch (SocketException)
            {
                // Another program has it.
            }
        }
    }
}
