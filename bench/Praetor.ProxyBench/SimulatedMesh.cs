using System.Diagnostics;
using System.Text.Json.Nodes;
using Envoy.Config.Core.V3;
using Google.Protobuf.WellKnownTypes;
using Grpc.Net.Client;
using Praetor.XdsReplay;

namespace Praetor.ProxyBench;

/// <summary>
/// One server, and proxies of its catalog with a connection each: five of a service, which calls five others and one
/// that all call.
/// </summary>
/// <remarks>
/// Transparent proxies are set up as on Kubernetes: access control denies by default, each has its own token, and
/// intentions give the upstreams.
/// </remarks>
internal sealed class SimulatedMesh(string binary, int count, bool isTransparent) : IAsyncDisposable
{
    private const int Instances = 5;
    private const int Upstreams = 5;
    private const int Rounds = 15;

    // A server rejects a stream that waits too long in its queue. Envoy would then retry, but this client does not.
    private const int ConnectingMax = 500;
    private const string Common = "common";

    private const string Config = """
        "server": true, "bootstrap": true, "node_name": "server", "bind_addr": "127.0.0.1", "log_level": "error",
         "limits": {"grpc_max_conns_per_client": 0}, "connect": {"enabled": true, "ca_config": {"csr_max_per_second": 0}}
        """;

    private const string Acl = """
        , "acl": {"enabled": true, "default_policy": "deny", "tokens": {"initial_management": "root-token", "agent": "root-token"}}
        """;

    private readonly RunningAgent _agent = new(
        binary,
        JsonNode.Parse($"{{{Config}{(isTransparent ? Acl : "")}}}")!.AsObject()
    );
    private readonly List<(GrpcChannel Channel, XdsCall Call, Task Reading)> _streams = [];
    private readonly int _services = Math.Max(count / Instances, Upstreams + 1);
    private Arrivals _arrivals = new(".Listener", 0);

    private int Proxies => _services * Instances;

    /// <summary>Prints the figures.</summary>
    /// <returns>The sorted milliseconds in which the proxies got the last change of the common service.</returns>
    public async Task<double[]> MeasureAsync()
    {
        await _agent.ReadyAsync();
        await RegisterAsync(Common, "node-common", 20_000, []);
        await Parallel.ForAsync(
            0,
            Proxies,
            new ParallelOptions { MaxDegreeOfParallelism = 16 },
            async (at, _) =>
            {
                await RegisterAsync(at, 20_000);
                await (isTransparent ? AddTokenAsync(at) : Task.CompletedTask);
            }
        );
        await (isTransparent ? AddIntentionsAsync() : Task.CompletedTask);
        var before = ReadAgentMemory();
        await TimeAsync("first configuration", ".Listener", Proxies, ConnectAsync);

        // The server first collects the garbage of the connects. Keep-alive messages and reports repeat every 30 s.
        foreach (var (phase, seconds) in new[] { ("after connecting", 15), ("idle", 30) })
        {
            var used = ReadAgentTime();
            await Task.Delay(TimeSpan.FromSeconds(seconds));
            Console.WriteLine(
                $"{Proxies} proxies, {phase}: {(ReadAgentTime() - used) / 10 / seconds:F1} % of a core, {(ReadAgentMemory() - before) / 1024 / Proxies} KiB a proxy"
            );
        }

        double[] times = [];
        foreach (var port in Enumerable.Range(20_001, Rounds))
        {
            await TimeAsync(
                "change of one service",
                ".ClusterLoadAssignment",
                Instances * Upstreams,
                () => RegisterAsync(0, port)
            );
            await TimeAsync(
                "change of one intention",
                ".Listener",
                Instances,
                () => SetIntentionsAsync("s0", [.. ListCallers(0), $"caller-{port}"])
            );
            times = await TimeAsync(
                "change of the common service",
                ".ClusterLoadAssignment",
                Proxies,
                () => RegisterAsync(Common, "node-common", port, [])
            );
        }

        return times;
    }

    public async ValueTask DisposeAsync()
    {
        await _agent.DisposeAsync();
        foreach (var (channel, call, reading) in _streams)
        {
            await reading;
            call.Dispose();
            channel.Dispose();
        }
    }

    private async Task<double[]> TimeAsync(string what, string type, int expected, Func<Task> change)
    {
        var used = ReadAgentTime();
        var arrivals = _arrivals = new Arrivals(type, expected);
        await change();
        var times = await arrivals.All.WaitAsync(RunningAgent.WaitMax * 5);

        // Acknowledgements belong to the cost of the change.
        await Task.Delay(TimeSpan.FromSeconds(1));
        Console.WriteLine(
            $"{Proxies} proxies, {what}: {expected} reached, median {times[times.Length / 2]:F0} ms, 99 % {times[times.Length * 99 / 100]:F0} ms, "
                + $"last {times[^1]:F0} ms, {ReadAgentTime() - used:F0} ms of processor"
        );
        return times;
    }

    private async Task ConnectAsync()
    {
        for (var at = 0; at < Proxies; at++)
        {
            while (at - _arrivals.Count >= ConnectingMax && !_arrivals.All.IsCompleted)
            {
                await Task.Delay(10);
            }

            var channel = XdsCall.ChannelTo(_agent);
            var call = new XdsCall(channel, isTransparent ? FormatToken(at) : null);
            var node = new Node
            {
                Id = $"s{at % _services}-proxy",
                Metadata = new() { Fields = { ["node_name"] = Value.ForString($"node-{at}") } },
            };
            var envoy = new EnvoyClient(call, node);
            await envoy.BeginAsync();
            _streams.Add((channel, call, ReadAsync(call, envoy, at)));
        }
    }

    private async Task ReadAsync(XdsCall call, EnvoyClient envoy, int proxy)
    {
        while (await call.ReadAsync() is { } response)
        {
            _arrivals.Add(response.TypeUrl, proxy);
            await envoy.RespondAsync(response);
        }

        _arrivals.Fail($"The stream of proxy {proxy} has ended: {call.End}");
    }

    private static string FormatToken(int proxy) => $"00000000-0000-0000-0001-{proxy:d12}";

    private Task AddTokenAsync(int proxy) =>
        _agent.PutAsync(
            "/v1/acl/token",
            $$"""{"SecretID": "{{FormatToken(proxy)}}", "ServiceIdentities": [{"ServiceName": "s{{proxy % _services}}"}]}"""
        );

    private async Task AddIntentionsAsync()
    {
        await SetIntentionsAsync(Common, ["*"]);
        for (var service = 0; service < _services; service++)
        {
            await SetIntentionsAsync($"s{service}", ListCallers(service));
        }
    }

    private IEnumerable<string> ListCallers(int service) =>
        isTransparent ? Enumerable.Range(1, Upstreams).Select(it => $"s{(service + _services - it) % _services}") : [];

    private Task SetIntentionsAsync(string destination, IEnumerable<string> sources)
    {
        // The opposite of the default, so that each source changes the listener.
        var action = isTransparent ? "allow" : "deny";
        var list = string.Join(',', sources.Select(name => $$"""{"Name": "{{name}}", "Action": "{{action}}"}"""));
        return _agent.PutAsync(
            "/v1/config",
            $$"""{"Kind": "service-intentions", "Name": "{{destination}}", "Sources": [{{list}}]}"""
        );
    }

    private Task RegisterAsync(int proxy, int port) =>
        RegisterAsync(
            $"s{proxy % _services}",
            $"node-{proxy}",
            port,
            isTransparent
                ? []
                : [Common, .. Enumerable.Range(1, Upstreams).Select(it => $"s{(proxy + it) % _services}")]
        );

    private Task RegisterAsync(string service, string node, int port, string[] upstreams)
    {
        var list = string.Join(
            ',',
            upstreams.Select(
                static (name, at) => $$"""{"DestinationName": "{{name}}", "LocalBindPort": {{9000 + at}} }"""
            )
        );
        return _agent.PutAsync(
            "/v1/catalog/register",
            $$"""
            {"Node": "{{node}}", "Address": "10.0.0.1", "Service": {"Kind": "connect-proxy", "Service": "{{service}}-proxy", "Port": {{port}},
             "Proxy": {"DestinationServiceName": "{{service}}", "LocalServicePort": 8080, "Mode": "{{(
                isTransparent ? "transparent" : ""
            )}}",
              "Upstreams": [{{list}}] } } }
            """
        );
    }

    private long ReadAgentMemory()
    {
        _agent.Process.Refresh();
        return _agent.Process.WorkingSet64;
    }

    private double ReadAgentTime()
    {
        _agent.Process.Refresh();
        return _agent.Process.TotalProcessorTime.TotalMilliseconds;
    }

    /// <summary>When each proxy has first got a response of one type, from now.</summary>
    private sealed class Arrivals(string type, int expected)
    {
        private readonly Stopwatch _since = Stopwatch.StartNew();
        private readonly Dictionary<int, double> _times = [];
        private readonly TaskCompletionSource<double[]> _all = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task<double[]> All => _all.Task;

        public int Count
        {
            get
            {
                lock (_times)
                {
                    return _times.Count;
                }
            }
        }

        public void Fail(string reason) => _all.TrySetException(new InvalidOperationException(reason));

        public void Add(string typeUrl, int proxy)
        {
            lock (_times)
            {
                if (
                    typeUrl.EndsWith(type, StringComparison.Ordinal)
                    && _times.TryAdd(proxy, _since.Elapsed.TotalMilliseconds)
                    && _times.Count == expected
                )
                {
                    _all.TrySetResult([.. _times.Values.Order()]);
                }
            }
        }
    }
}
