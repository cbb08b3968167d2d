using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Praetor.EndToEnd.Processes;
using Praetor.TestKit.Wire;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>
/// Every row of permissions.txt, which has every HTTP route and RPC method, every gRPC call and every kind of DNS
/// DNS query. Each is sent without a token, as it is and with costly parameters, names and bodies, on connections of
/// its own.
/// </summary>
internal sealed partial class CostlyCalls(CostedAgents agents)
{
    /// <summary>The name of a prepared query's template with a large regular expression.</summary>
    public const string Template = "geo";

    private const int NameLength = 30_000;

    public static readonly string[] Filters =
    [
        $"Node matches `(?i){string.Concat(Enumerable.Repeat(@"[^\pL]", 5000))}`",
        "Node matches `(a?){1000}(b?){1000}`",
    ];

    private static readonly Dictionary<string, (string Name, string Type)> DnsQueries = new()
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

    /// <summary>Each call with the function that sends all its forms, one after another.</summary>
    public IEnumerable<(string Name, Func<Task> SendAsync)> All =>
        [
            .. agents
                .Rows.OrderByDescending(static it => it.IsHttp)
                .Select(row => Call(row.Line, () => row.IsHttp ? SendAsync(row) : CallAsync(row))),
            Call(
                "a template",
                () => agents.Client.SendAsync("", $"GET /v1/query/{Template}{new string('a', 4000)}/execute")
            ),
            .. GrpcPaths().Select(path => Call(path, () => CallGrpcAsync(path))),
            .. Declared("Praetor.Dns/Questions/Lookup.cs", @"sealed record (\w+)")
                .Select(kind => Call(kind, () => RequestAsync(DnsQueries[kind]))),
        ];

    private static (string, Func<Task>) Call(string name, Func<Task> send) => (name, send);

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
            await agents.Client.SendAsync("", form, row.Body);
        }

        if (row.Body is ['{' or '[', ..])
        {
            await agents.Client.SendAsync("", row.Call, Inflated(row.Body));
        }
    }

    private async Task CallAsync(PermissionRow row)
    {
        await using var calls = new JsonCalls(agents.Server.ServerPort);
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

    /// <summary>
    /// The body with the operation of a transaction 128 times, or else with a long name in its last text.
    /// </summary>
    private static string Inflated(string body) =>
        Operation().Match(body) is { Success: true, Groups: [_, var one] }
            ? body.Replace(one.Value, string.Join(',', Enumerable.Repeat(one.Value, 128)), StringComparison.Ordinal)
            : LastText().Replace(body, "$1" + new string('x', NameLength), count: 1);

    private async Task CallGrpcAsync(string path)
    {
        using var http = new HttpClient(
            new SocketsHttpHandler { ConnectCallback = (_, token) => ConnectForGrpcAsync(token) }
        )
        {
            DefaultRequestVersion = HttpVersion.Version20,
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        foreach (var length in (int[])[1, NameLength, 900_000])
        {
            var message = ProtobufMessage.Field(2, new string('x', length));
            byte[] frame = [0, 0, 0, 0, 0, .. message];
            BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(1), message.Length);
            using var body = new ByteArrayContent(frame);
            body.Headers.ContentType = new("application/grpc");
            using var response = await http.PostAsync("http://server" + path, body);
            Assert.NotEqual("0", response.Headers.GetValues("grpc-status").Single());
        }
    }

    private async ValueTask<Stream> ConnectForGrpcAsync(CancellationToken cancellationToken)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(IPAddress.Loopback, agents.Server.ServerPort, cancellationToken);
        await socket.SendAsync(new byte[] { 8 }, cancellationToken);
        return new NetworkStream(socket, ownsSocket: true);
    }

    private async Task RequestAsync((string Name, string Type) question)
    {
        var (port, (name, type)) = (agents.Client.DnsPort, question);
        await Dig.ShortAsync(port, name, type);
        await Dig.ShortAsync(port, $"{string.Concat(Enumerable.Repeat("x.", 110))}{name}", type, "+tcp");
    }

    /// <summary>The methods of all .proto files, so that a new one is tested too.</summary>
    private static List<string> GrpcPaths()
    {
        var paths = (
            from file in Directory
                .GetFiles(Path.Combine(Repository.Root, "src/Praetor.Grpc/Protos"))
                .Order(StringComparer.Ordinal)
            let source = File.ReadAllText(file)
            let package = Regex.Match(source, @"\npackage ([\w.]+);").Groups[1].Value
            from Match service in Regex.Matches(source, @"\nservice (\w+) \{([^}]*)\}")
            from Match method in Regex.Matches(service.Groups[2].Value, @"rpc (\w+)\(")
            select $"/{package}.{service.Groups[1].Value}/{method.Groups[1].Value}"
        ).ToList();
        Assert.NotEmpty(paths);
        return paths;
    }

    /// <summary>
    /// What a source file declares, so that a new call or kind of DNS query is tested too, or fails the test.
    /// </summary>
    private static List<string> Declared(string file, string pattern)
    {
        var source = File.ReadAllText(Path.Combine(Repository.Root, "src", file));
        var names = Regex.Matches(source, pattern).Select(static it => it.Groups[1].Value).ToList();
        Assert.NotEmpty(names);
        return names;
    }

    [GeneratedRegex(@"\[(\{'\w+':\{'Verb'.*)\]")]
    private static partial Regex Operation();

    [GeneratedRegex("(:'[^']*)(?=')", RegexOptions.RightToLeft)]
    private static partial Regex LastText();
}
