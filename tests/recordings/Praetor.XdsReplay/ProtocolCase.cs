using System.Diagnostics;
using System.Globalization;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Envoy.Config.Core.V3;
using Envoy.Service.Discovery.V3;
using Grpc.Core;
using Grpc.Net.Client;
using Praetor.Xds.Resources;

namespace Praetor.XdsReplay;

/// <summary>
/// Plays one raw exchange of <c>protocol-cases.json</c>, request by request and response by response.
/// </summary>
internal sealed class ProtocolCase(JsonObject recording, AgentPool pool)
{
    // A response that is wrongly sent comes within milliseconds; if later, it fails the next expectation.
    private static readonly TimeSpan Silence = TimeSpan.FromMilliseconds(150);

    private readonly List<JsonNode> _events = [.. Scenario.ListItems(recording["events"])];
    private readonly Dictionary<string, (XdsCall Call, Task<DeltaDiscoveryResponse?> Next)> _streams = [];

    // Versions are the server's own, so a client that reconnects names those that it has got here.
    private readonly Dictionary<(string Type, string Name), string> _versions = [];

    /// <summary>
    /// A rejection needs a new agent too: a used one first offers what it has kept, and the change after that ends the
    /// silence.
    /// </summary>
    public Task PlayAsync()
    {
        var configs = ProtocolSetup.BuildConfigs(recording);
        return
            configs is [var only]
            && _events.TrueForAll(static it => (it["http"] ?? it["signal"] ?? it["errorDetail"]) is null)
            && !only.ContainsKey("acl")
            ? pool.OnEmptyAsync(only, PlayAsync)
            : pool.OnNewAsync(configs, PlayAsync);
    }

    private async Task PlayAsync(IReadOnlyList<RunningAgent> agents)
    {
        await ProtocolSetup.RegisterAsync(agents, recording);
        try
        {
            foreach (var (at, each) in _events.Index())
            {
                if (await ValidateAsync(each, at, agents) is { } fault)
                {
                    throw new ReplayException($"event {at}, {each.ToJsonString()}: {fault}");
                }
            }
        }
        finally
        {
            _streams.Values.ToList().ForEach(static it => it.Call.Dispose());
        }
    }

    private async Task<string?> ValidateAsync(JsonNode step, int at, IReadOnlyList<RunningAgent> agents)
    {
        var (agent, name) = (agents[^1], step["stream"]?.ToString() ?? "");
        if (step["open"] is not null)
        {
            var call = new XdsCall(
                XdsCall.ChannelTo(agent),
                step["x-consul-token"]?.ToString() is not "-" and var token ? token : null
            );
            _streams[name] = (call, call.ReadAsync());
        }

        await (
            step["http"] is { } http ? (http["agent"] is null ? agents[0] : agent).PlayAsync(http)
            : step["send"] is not null ? _streams[name].Call.SendAsync(BuildRequest(step))
            : step["closeSend"] is not null ? _streams[name].Call.CloseSendAsync()
            : step["signal"] is not null ? TerminateAsync(agent)
            : Task.CompletedTask
        );
        return step["dnsNames"] is not null ? await ValidateTlsAsync(step, agent)
            : name.Length == 0
                ? (step["end"] is { } other ? Validate(other, await RequestStateOfTheWorldAsync(agent)) : null)
            : step["recv"] is not null ? await GetResponseFaultAsync(step, name)
            : step["silence"] is not null ? await GetSilenceFaultAsync(name, at)
            : step["end"] is { } end ? await GetEndFaultAsync(end, name, at)
            : null;
    }

    private DeltaDiscoveryRequest BuildRequest(JsonNode step)
    {
        var type = FindTypeUrl(step["send"]!.ToString());
        var request = new DeltaDiscoveryRequest
        {
            TypeUrl = type,
            Node = step["node"] is { } node ? Node.Parser.ParseJson(node.ToJsonString()) : null,
            ResponseNonce = step["responseNonce"]?.ToString() ?? "",
            ResourceNamesSubscribe = { ListNames(step["subscribe"]) },
            ResourceNamesUnsubscribe = { ListNames(step["unsubscribe"]) },
            ErrorDetail = step["errorDetail"] is { } error
                ? new() { Code = (int)error["code"]!, Message = error["message"]!.ToString() }
                : null,
        };
        foreach (var (name, version) in step["initialResourceVersions"]?.AsObject() ?? [])
        {
            request.InitialResourceVersions[name] = _versions.GetValueOrDefault((type, name), version!.ToString());
        }

        return request;
    }

    private async Task<string?> GetResponseFaultAsync(JsonNode step, string name)
    {
        var (call, next) = _streams[name];
        if (!await EndsAsync(next, RunningAgent.WaitMax) || await next is not { } response)
        {
            return $"got {call.End?.ToString() ?? "nothing"}";
        }

        _streams[name] = (call, call.ReadAsync());
        response.Resources.ToList().ForEach(it => _versions[(response.TypeUrl, it.Name)] = it.Version);
        var names = response.Resources.Select(static it => it.Name).Order(StringComparer.Ordinal);
        var isSame =
            response.TypeUrl == FindTypeUrl(step["recv"]!.ToString())
            && response.Nonce == step["nonce"]!.ToString()
            && names.SequenceEqual(ListNames(step["resources"]))
            && response.RemovedResources.Order(StringComparer.Ordinal).SequenceEqual(ListNames(step["removed"]));
        return isSame
            ? null
            : $"got {response.TypeUrl} {response.Nonce} [{string.Join(' ', names)}] removed {response.RemovedResources}";
    }

    /// <summary>
    /// A stream may end earlier than Consul's, which notices a deleted token only with the next change.
    /// </summary>
    private async Task<string?> GetSilenceFaultAsync(string name, int at)
    {
        var (call, next) = _streams[name];
        var mayEnd = _events.Skip(at + 1).FirstOrDefault(it => it["stream"]?.ToString() == name)?["end"] is not null;
        return !await EndsAsync(next, Silence) ? null
            : await next is { } response ? $"got {response.TypeUrl} {response.Nonce}"
            : mayEnd ? null
            : $"got {call.End}";
    }

    /// <summary>Which streams a server drains is its choice, so only their number counts.</summary>
    private async Task<string?> GetEndFaultAsync(JsonNode end, string name, int at)
    {
        if ((int)end["code"]! == (int)StatusCode.ResourceExhausted)
        {
            var count = _events
                .Take(at + 1)
                .Where(static it => it["end"] is not null)
                .DistinctBy(static it => it["stream"]!.ToString())
                .Count();
            while (
                _streams.Values.Select(static it => it.Next).Where(static it => !it.IsCompleted).ToList() is var open
                && _streams.Count - open.Count < count
            )
            {
                if (!await EndsAsync(Task.WhenAny(open), RunningAgent.WaitMax))
                {
                    return "too few streams have ended";
                }
            }

            return _streams
                .Values.Where(static it => it.Next.IsCompleted)
                .Select(it => Validate(end, it.Call.End))
                .FirstOrDefault(static it => it is not null);
        }

        await EndsAsync(_streams[name].Next, RunningAgent.WaitMax);
        return Validate(end, _streams[name].Call.End);
    }

    /// <summary>When the connection breaks, the status is made by the client's library.</summary>
    private static string? Validate(JsonNode end, Status? status) =>
        (int)end["code"]! == (int)StatusCode.Unavailable && status?.DebugException is not null ? null
        : (int?)status?.StatusCode == (int)end["code"]! && status?.Detail == end["message"]!.ToString() ? null
        : $"got {status?.ToString() ?? "no end"}";

    private static async Task<Status?> RequestStateOfTheWorldAsync(RunningAgent agent)
    {
        using var channel = XdsCall.ChannelTo(agent);
        using var call = new AggregatedDiscoveryService.AggregatedDiscoveryServiceClient(
            channel
        ).StreamAggregatedResources();
        await ((Task)call.ResponseStream.MoveNext()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return call.GetStatus();
    }

    private static async Task<string?> ValidateTlsAsync(JsonNode step, RunningAgent agent)
    {
        var shown = "";
        var handler = new SocketsHttpHandler
        {
            SslOptions = new SslClientAuthenticationOptions
            {
                RemoteCertificateValidationCallback = (_, certificate, _, _) =>
                {
                    shown = ((X509Certificate2)certificate!).Extensions["2.5.29.17"]!.Format(multiLine: false);
                    return shown.Length > 0;
                },
            },
        };
        var options = new GrpcChannelOptions { HttpHandler = handler, DisposeHttpClient = true };
        using var call = new XdsCall(
            GrpcChannel.ForAddress($"https://{agent.Host}:{agent.GetPort("grpc_tls")}", options),
            token: ""
        );
        await new EnvoyClient(call, new Node { Id = "web-sidecar-proxy" }).BeginAsync();
        return await call.ReadAsync().WaitAsync(RunningAgent.WaitMax) is null ? $"got {call.End}"
            : ListNames(step["dnsNames"])
                .Concat(ListNames(step["uris"]))
                .All(it => shown.Contains(it, StringComparison.Ordinal))
                ? null
            : $"the certificate is for {shown}";
    }

    private static async Task TerminateAsync(RunningAgent agent)
    {
        using var kill = Process.Start(
            "sh",
            ["-c", "kill $0", agent.Process.Id.ToString(CultureInfo.InvariantCulture)]
        );
        await kill.WaitForExitAsync();
    }

    private static async Task<bool> EndsAsync(Task task, TimeSpan max)
    {
        await task.WaitAsync(max).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return task.IsCompleted;
    }

    private static IEnumerable<string> ListNames(JsonNode? list) =>
        Scenario.ListItems(list).Select(static it => it.ToString());

    /// <summary>The recordings name a type by the last word of its URL.</summary>
    private static string FindTypeUrl(string type) =>
        ResourceTypes
            .All.Select(static it => it.Url())
            .FirstOrDefault(url => url.EndsWith($".{type}", StringComparison.Ordinal), type);
}
