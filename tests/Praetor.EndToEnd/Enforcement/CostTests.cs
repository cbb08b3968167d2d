using System.Buffers.Binary;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Praetor.EndToEnd.Processes;
using Praetor.Foundation.Wire;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>
/// Goal: a caller without rights cannot make an agent or a server work, log or keep much.
/// Method: every row of permissions.txt, which has every HTTP route and RPC method, every gRPC call and every kind of DNS question is sent
/// without a token, as it is and with costly parameters, names and bodies. What a call allocates stands for its processor time and its
/// memory, and does not depend on the machine's load. Afterwards the Raft log has not grown, and no query or subscription is left.
/// </summary>
public sealed partial class CostTests : IAsyncLifetime
{
    // For all forms of one call together, in each process. Refusing the largest filter takes half of it; most calls take far less.
    private const long AllocatedMax = 24 << 20;
    private const int LoggedMax = 64 * 1024;
    private const int NameLength = 30_000;

    private static readonly string[] Filters =
    [
        $"Node matches `(?i){string.Concat(Enumerable.Repeat(@"[^\pL]", 5000))}`",
        "Node matches `(a?){1000}(b?){1000}`",
    ];

    private static readonly Dictionary<string, (string Name, string Type)> Questions = new()
    {
        ["Nothing"] = ("a.b.c.d.consul", "A"),
        ["Service"] = ("web.service.consul", "SRV"),
        ["Query"] = ("web.query.consul", "ANY"),
        ["Virtual"] = ("web.virtual.consul", "A"),
        ["Node"] = ("ext.node.consul", "ANY"),
        ["Address"] = ("0a000001.addr.dc1.consul", "A"),
        ["NameServers"] = ("consul", "NS"),
        ["Reverse"] = ("7.8.9.10.in-addr.arpa", "PTR"),
        ["Transfer"] = ("consul", "AXFR"),
    };

    private readonly AgentProcess _server = Agent(
        $"'acl':{{'tokens':{{'initial_management':'{TokenRequests.Management}'}}}}"
    );
    private readonly AgentProcess _client = Agent("'node_name':'gamma','server':false,'bootstrap_expect':0");
    private readonly List<string> _costly = [];
    private long[] _allocated = [];

    public async ValueTask InitializeAsync()
    {
        await _server.StartAsync();
        await _server.UntilAsync(TokenRequests.Management, "GET /v1/acl/token/self", static it => it.Status == 200);
        _client.WriteConfig(
            "70-join.json",
            TokenRequests.Json($"{{'retry_join':['127.0.0.1:{_server.SerfLanPort}']}}")
        );
        await _client.StartAsync();
        await _server.ManageAsync(
            "PUT /v1/catalog/register",
            "{'Node':'ext','Address':'10.9.8.7','Service':{'Service':'web'}}"
        );
        await _server.ManageAsync("POST /v1/query", "{'Name':'web','Service':{'Service':'web'}}");
        for (var folder = 0; folder < 80; folder++)
        {
            var keys = Enumerable
                .Range(0, 125)
                .Select(it => $"{{'KV':{{'Verb':'set','Key':'vault/key/{folder}/{it}'}}}}");
            await _server.ManageAsync("PUT /v1/txn", $"[{string.Join(',', keys)}]");
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _client.DisposeAsync();
        await _server.DisposeAsync();
    }

    [Fact]
    public async Task Caller_without_rights_costs_little_and_leaves_nothing_behind()
    {
        var rows = await Task.WhenAll(PermissionRow.All.Select(new RowSubjects(_client, "gamma").CreateAsync));
        await _server.UntilAsync(
            TokenRequests.Management,
            "GET /v1/health/node/gamma",
            static it => it.Has("serfHealth")
        );
        await _server.UntilAsync(
            TokenRequests.Management,
            "GET /v1/catalog/node/alpha",
            static it => it.Has("lan_ipv4")
        );

        // The first regular expression with classes makes the tables of Unicode, once for the process.
        foreach (var path in (string[])["catalog/nodes", "agent/checks"])
        {
            await _client.SendAsync("", $"GET /v1/{path}?filter={Uri.EscapeDataString(Filters[0])}");
        }

        var (index, logged, waiting) = (await LastIndexAsync(), Logged(), await WaitingAsync());
        _allocated = await AllocatedAsync();

        await using var calls = new JsonCalls(_server.ServerPort);
        foreach (var row in rows.OrderByDescending(static it => it.IsHttp))
        {
            await MeasureAsync(row.Line, () => row.IsHttp ? SendAsync(row) : CallAsync(calls, row));
        }

        await MeasureGrpcAsync();
        await MeasureDnsAsync();

        Assert.True(_costly.Count == 0, string.Join('\n', _costly));
        Assert.InRange(Logged() - logged, 1, LoggedMax);
        Assert.Equal(index, await LastIndexAsync());
        await Eventually.HoldsAsync("no query or subscription is left", WaitingAsync, left => left <= waiting);
    }

    private static AgentProcess Agent(string members)
    {
        var agent = new AgentProcess(static _ =>
            TokenRequests.Json(
                $$"""
                {
                  'disable_coordinates': true, 'telemetry': { 'prometheus_retention_time': '1h', 'disable_hostname': true },
                  'acl': { 'enabled': true, 'default_policy': 'deny', 'tokens': { 'agent': '{{TokenRequests.Management}}' } }
                }
                """
            )
        );
        agent.WriteConfig("60-role.json", TokenRequests.Json($"{{{members}}}"));
        return agent;
    }

    /// <summary>To the client agent, which passes on what needs a server.</summary>
    private async Task SendAsync(PermissionRow row)
    {
        var (path, query) = row.Call.Split('?') is [var before, var after] ? (before, after + "&") : (row.Call, "");
        string[] forms =
        [
            row.Call,
            $"{path}?{query}node-meta=a:b&tag=a&near=ext&index=1&wait=1ms",
            $"{path}x?{query}cached",
            $"{path}{new string('x', NameLength)}?{query}index=1&wait=1ms",
            .. Filters.Select(filter => $"{path}?{query}filter={Uri.EscapeDataString(filter)}"),
        ];
        foreach (var form in forms)
        {
            await _client.SendAsync("", form, row.Body);
        }

        if (row.Body is ['{' or '[', ..])
        {
            await _client.SendAsync("", row.Call, Inflated(row.Body));
        }
    }

    private static async Task CallAsync(JsonCalls calls, PermissionRow row)
    {
        var body = row.Body.Length > 0 ? row.Body : "{'Key':'v'}";
        string[] forms =
        [
            body,
            "{'MinQueryIndex':1,'MaxQueryTime':1000000," + Inflated(body)[1..],
            .. Filters.Select(filter => $"{{'Filter':{JsonValue.Create(filter).ToJsonString()},{body[1..]}"),
        ];
        foreach (var form in forms)
        {
            await calls.SendAsync("", row.Call, form);
        }
    }

    /// <summary>The body with the operation of a transaction 128 times, or else with a long name in its last text.</summary>
    private static string Inflated(string body) =>
        Operation().Match(body) is { Success: true, Groups: [_, var one] }
            ? body.Replace(one.Value, string.Join(',', Enumerable.Repeat(one.Value, 128)), StringComparison.Ordinal)
            : LastText().Replace(body, "$1" + new string('x', NameLength), count: 1);

    private async Task MeasureGrpcAsync()
    {
        var paths = Declared("Praetor.Rpc/Grpc/GrpcMethods.cs", "= \"(/[^\"]+)\"");
        using var http = new HttpClient(
            new SocketsHttpHandler { ConnectCallback = (_, token) => ConnectForGrpcAsync(token) }
        )
        {
            DefaultRequestVersion = HttpVersion.Version20,
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        foreach (var path in paths)
        {
            await MeasureAsync(
                path,
                async () =>
                {
                    foreach (var length in (int[])[1, NameLength, 900_000])
                    {
                        var message = new ProtobufWriter();
                        message.Text(2, new string('x', length));
                        byte[] frame = [0, 0, 0, 0, 0, .. message.Written.Span];
                        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(1), message.Written.Length);
                        using var body = new ByteArrayContent(frame);
                        using var answer = await http.PostAsync("http://server" + path, body);
                        Assert.NotEqual("0", answer.Headers.GetValues("grpc-status").Single());
                    }
                }
            );
        }
    }

    private async ValueTask<Stream> ConnectForGrpcAsync(CancellationToken cancellationToken)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(IPAddress.Loopback, _server.ServerPort, cancellationToken);
        await socket.SendAsync(new byte[] { 8 }, cancellationToken);
        return new NetworkStream(socket, ownsSocket: true);
    }

    private async Task MeasureDnsAsync()
    {
        foreach (var kind in Declared("Praetor.Dns/Questions/Lookup.cs", @"sealed record (\w+)"))
        {
            var (name, type) = Questions[kind];
            await MeasureAsync(
                $"{name} {type}",
                async () =>
                {
                    await Dig.ShortAsync(_client.DnsPort, name, type);
                    await Dig.ShortAsync(
                        _client.DnsPort,
                        $"{string.Concat(Enumerable.Repeat("x.", 110))}{name}",
                        type,
                        "+tcp"
                    );
                }
            );
        }
    }

    /// <summary>What a source file declares, so that a new call or kind of question is tested too, or fails the test.</summary>
    private static List<string> Declared(string file, string pattern)
    {
        var source = File.ReadAllText(Path.Combine(Repository.Root, "src", file));
        var names = Regex.Matches(source, pattern).Select(static it => it.Groups[1].Value).ToList();
        Assert.NotEmpty(names);
        return names;
    }

    private async Task MeasureAsync(string what, Func<Task> send)
    {
        await send();
        var before = _allocated;
        _allocated = await AllocatedAsync();
        var most = _allocated.Zip(before, static (now, then) => now - then).Max();
        if (most is <= 0 or > AllocatedMax)
        {
            _costly.Add($"{what}: {most >> 10} KiB");
        }
    }

    private Task<long[]> AllocatedAsync() =>
        Task.WhenAll(new[] { _server, _client }.Select(static it => MetricAsync(it, "go_memstats_alloc_bytes_total")));

    private async Task<long> WaitingAsync() =>
        await MetricAsync(_server, "consul_rpc_queries_blocking")
        + await MetricAsync(_server, "consul_grpc_server_streams");

    private static async Task<long> MetricAsync(AgentProcess agent, string name)
    {
        var lines = (await agent.ManageAsync("GET /v1/agent/metrics?format=prometheus")).Text.Split('\n');
        var value = lines.Single(it => it.StartsWith(name + " ", StringComparison.Ordinal))[name.Length..];
        return (long)double.Parse(value, CultureInfo.InvariantCulture);
    }

    private async Task<string> LastIndexAsync() =>
        (string)
            JsonNode.Parse((await _server.ManageAsync("GET /v1/agent/self")).Text)!["Stats"]!["raft"]![
                "last_log_index"
            ]!;

    private int Logged() =>
        new[] { _server, _client }.Sum(static it => it.Process.Output.Length + it.Process.Errors.Length);

    [GeneratedRegex(@"\[(\{'\w+':\{'Verb'.*)\]")]
    private static partial Regex Operation();

    [GeneratedRegex("(:'[^']*)(?=')", RegexOptions.RightToLeft)]
    private static partial Regex LastText();
}
