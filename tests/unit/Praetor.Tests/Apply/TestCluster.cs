using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using Praetor.Composition;
using Xunit;

namespace Praetor.Tests.Apply;

/// <summary>A real server with ACLs in this process. A process for each of the many commands would be too slow.</summary>
internal sealed class TestCluster : IAsyncDisposable
{
    public const string Root = "00000000-0000-4000-8000-00000000beef";

    private readonly CancellationTokenSource _stopping = new();
    private readonly HttpClient _http = new();
    private Task _running = Task.CompletedTask;

    public string Address { get; private set; } = "";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<TestCluster> StartAsync(string datacenter = "dc1")
    {
        var cluster = new TestCluster();
        var ports = FindFreePorts();
        var config = $$"""
            node_name = "server"
            datacenter = "{{datacenter}}"
            log_level = "error"
            ports { http = {{ports[0]}}, server = {{ports[1]}}, serf_lan = {{ports[2]}} }
            ports { serf_wan = -1, dns = -1, grpc = -1, grpc_tls = -1 }
            acl { enabled = true, default_policy = "deny" }
            acl { tokens { initial_management = "{{Root}}", agent = "{{Root}}" } }
            """;
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        cluster.Address = $"127.0.0.1:{ports[0]}";
        cluster._running = EmbeddedAgent.RunAsync(
            ["-dev", "-hcl", config],
            TextWriter.Null,
            started.SetResult,
            cluster._stopping.Token
        );
        await await Task.WhenAny(started.Task, cluster._running);
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        timeout.CancelAfter(TimeSpan.FromMinutes(2));
        while (
            !(await cluster.SendAsync("GET", "/v1/catalog/nodes")).Text.Contains("\"server\"", StringComparison.Ordinal)
        )
        {
            await Task.Delay(10, timeout.Token);
        }

        return cluster;
    }

    public async Task<(HttpStatusCode Status, string Text)> SendAsync(string method, string path, string? body = null)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), $"http://{Address}{path}");
        request.Headers.Add("X-Consul-Token", Root);
        request.Content = body is null ? null : new ByteArrayContent(Encoding.UTF8.GetBytes(body));
        using var response = await _http.SendAsync(request, Cancellation);
        return (response.StatusCode, await response.Content.ReadAsStringAsync(Cancellation));
    }

    /// <summary>Sends a request with the management token, and requires that it succeeds.</summary>
    public async Task<string> CallAsync(string method, string path, string? body = null)
    {
        var (status, text) = await SendAsync(method, path, body);
        Assert.True(status == HttpStatusCode.OK, $"{method} {path} {body}: {text}");
        return text;
    }

    public async Task<(string Accessor, string Secret)> CreateTokenAsync(string policy)
    {
        var token = JsonNode.Parse(
            await CallAsync("PUT", "/v1/acl/token", $$"""{"Policies":[{"Name":"{{policy}}"}]}""")
        );
        return ($"{token?["AccessorID"]}", $"{token?["SecretID"]}");
    }

    public Task CreatePolicyAsync(string name, string rules) =>
        CallAsync("PUT", "/v1/acl/policy", new JsonObject { ["Name"] = name, ["Rules"] = rules }.ToJsonString());

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _stopping.CancelAsync();
        await _running;
        _stopping.Dispose();
    }

    private static int[] FindFreePorts()
    {
        var listeners = Enumerable.Range(0, 3).Select(static _ => new TcpListener(IPAddress.Loopback, 0)).ToList();
        listeners.ForEach(static it => it.Start());
        int[] ports = [.. listeners.Select(static it => ((IPEndPoint)it.LocalEndpoint).Port)];
        listeners.ForEach(static it => it.Dispose());
        return ports;
    }
}
