using System.Globalization;
using System.Text.Json.Nodes;
using Envoy.Config.Core.V3;
using Envoy.Service.Discovery.V3;
using Google.Protobuf;
using Praetor.Model.Proxies;
using Praetor.Xds.Resources;

namespace Praetor.XdsReplay;

/// <summary>
/// Plays one recorded scenario. After the setup and after each step it reads until the proxy has what it had in the
/// recording, and has got again what was sent again there. How that is split into responses depends on timing, and is
/// left to the protocol cases. The recordings have inline certificates, so the secrets are put back in place first.
/// </summary>
internal sealed class Scenario(string name, JsonObject recording, Differences differences, AgentPool pool)
{
    private static readonly JsonFormatter Formatter = new(
        JsonFormatter.Settings.Default.WithTypeRegistry(EnvoyJson.Types)
    );

    private readonly Dictionary<(string Type, string Name), JsonNode?> _recorded = [];
    private readonly Dictionary<(string Type, string Name), JsonNode?> _sent = [];

    // Fields of responses that later calls repeat, such as a peering's token.
    private readonly Dictionary<string, string> _saved = [];

    // The types of which the recorder has rejected the first response.
    private readonly HashSet<string> _rejected =
    [
        .. ListItems(recording["requests"])
            .Where(static it => it["errorDetail"] is not null)
            .Select(static it => it["typeUrl"]!.ToString()),
    ];

    public Task PlayAsync()
    {
        foreach (var pointer in ListItems(recording["volatile"]))
        {
            MarkVolatile(pointer.ToString());
        }

        var configs = ListItems(recording["agents"]).Select(static it => it["config"]!.AsObject()).ToList();

        // What an agent remembers of an earlier case must not reach the one response that is rejected, nor outlast a
        // change of the CA.
        return
            configs is [var only]
            && _rejected.Count == 0
            && !recording.ToJsonString().Contains("/connect/ca/", StringComparison.Ordinal)
            ? pool.OnEmptyAsync(only, PlayAsync)
            : pool.OnNewAsync(configs, PlayAsync);
    }

    public static IEnumerable<JsonNode> ListItems(JsonNode? list) => (list as JsonArray ?? []).OfType<JsonNode>();

    private async Task PlayAsync(IReadOnlyList<RunningAgent> agents)
    {
        MovePort(agents[0].GetPort("grpc_tls"));
        await CallAsync(recording["setup"]);
        var registration = ListItems(recording["setup"])
            .LastOrDefault(it =>
                (it["body"] as JsonObject)?["ID"]?.ToString() is { } id && id == recording["proxy"]?.ToString()
            );
        using var call = new XdsCall(XdsCall.ChannelTo(FindAgent(registration)), recording["token"]?.ToString() ?? "");
        var envoy = new EnvoyClient(call, Node.Parser.ParseJson(recording["node"]!.ToJsonString()));
        await envoy.BeginAsync();
        await ExpectAsync(call, envoy, step: 0);
        await ExpectInlineFormAsync(FindAgent(registration));
        foreach (var (at, step) in ListItems(recording["steps"]).Index())
        {
            await CallAsync(step["calls"]);
            await ExpectAsync(call, envoy, at + 1);
        }

        if (recording["end"] is { } end)
        {
            await ReadAsync(call, "the end of the stream");
            if (
                call.End is not { } status
                || (int)status.StatusCode != (int)end["code"]!
                || (status.Detail != end["message"]!.ToString() && !differences.Covers(name, "end"))
            )
            {
                throw new ReplayException(
                    $"recorded the end {end.ToJsonString()}, got {call.End?.ToString() ?? "a response"}"
                );
            }
        }

        RunningAgent FindAgent(JsonNode? request) =>
            agents
                .Zip(ListItems(recording["agents"]))
                .FirstOrDefault(it => it.Second["name"]!.ToString() == request?["agent"]?.ToString())
                .First
            ?? agents[0];

        async Task CallAsync(JsonNode? calls)
        {
            foreach (var each in ListItems(calls))
            {
                var filled = _saved.Aggregate(
                    each.ToJsonString(),
                    static (text, it) => text.Replace($"${{{it.Key}}}", it.Value, StringComparison.Ordinal)
                );
                var reply = await FindAgent(each).PlayAsync(JsonNode.Parse(filled)!);
                foreach (var (key, field) in each["save"]?.AsObject() ?? [])
                {
                    _saved[key] = JsonNode.Parse(reply)![field!.ToString()]!.ToString();
                }
            }
        }
    }

    private async Task ExpectAsync(XdsCall call, EnvoyClient envoy, int step)
    {
        var again = Record(step);
        while (Faults(envoy, again) is { Count: > 0 } faults)
        {
            var lacking = $"after step {step}:\n  {string.Join("\n  ", faults.Take(8))}";
            var response =
                await ReadAsync(call, lacking)
                ?? throw new ReplayException($"the stream has ended with {call.End} {lacking}");
            foreach (var resource in response.Resources)
            {
                _sent[(response.TypeUrl, resource.Name)] = Decode(resource);
                again.Remove((response.TypeUrl, resource.Name));
            }

            again.Remove((response.TypeUrl, ""));
            response.RemovedResources.ToList().ForEach(removed => _sent.Remove((response.TypeUrl, removed)));
            await envoy.RespondAsync(response, rejects: _rejected.Remove(response.TypeUrl));
        }
    }

    /// <summary>The built-in proxy must get the listeners and clusters that Envoy has, with the secrets in place.</summary>
    private async Task ExpectInlineFormAsync(RunningAgent agent)
    {
        if (_sent.Count == 0)
        {
            return;
        }

        using var call = new XdsCall(XdsCall.ChannelTo(agent), recording["token"]?.ToString() ?? "");
        var node = Node.Parser.ParseJson(recording["node"]!.ToJsonString());
        node.UserAgentName = ProxyStatus.BuiltIn;
        var builtIn = new EnvoyClient(call, node);
        await builtIn.BeginAsync();
        var lacking = _sent
            .Keys.Where(static it => ResourceTypes.Find(it.Type) is ResourceType.Cluster or ResourceType.Listener)
            // Without a recorded value to wait for, Envoy may still have an earlier version of the resource.
            .Where(it => !differences.Covers(name, FormatPlace(it)))
            .ToDictionary(static it => it, ReadSent);
        var faults = new List<string>();
        while (lacking.Count > 0)
        {
            var awaited =
                $"the inline form lacks {string.Join(", ", lacking.Keys.Select(FormatPlace).Concat(faults).Take(8))}";
            var response = await ReadAsync(call, awaited) ?? throw new ReplayException($"{call.End}: {awaited}");
            foreach (var resource in response.Resources)
            {
                var (key, inline) = ((response.TypeUrl, resource.Name), Decode(resource));
                if (lacking.TryGetValue(key, out var restored) && JsonNode.DeepEquals(restored, inline))
                {
                    lacking.Remove(key);
                }
                else if (restored is not null)
                {
                    // The differences that a scenario lists concern its recording, and must not hide these.
                    faults.AddRange(differences.Between("", FormatPlace(key), restored, inline));
                }
            }

            await builtIn.RespondAsync(response);
        }
    }

    private JsonNode? ReadSent((string Type, string Name) key) =>
        new InlineForm(secret => _sent.GetValueOrDefault((ResourceType.Secret.Url(), secret))).Restore(
            _sent.GetValueOrDefault(key)
        );

    /// <summary>
    /// Applies the recorded responses of a step, and returns what they have sent unchanged; the empty name stands for
    /// an empty response.
    /// </summary>
    private HashSet<(string Type, string Name)> Record(int step)
    {
        var again = new HashSet<(string, string)>();
        var before = _recorded.ToDictionary();
        foreach (var response in ListItems(recording["responses"]).Where(it => (int)it["afterStep"]! == step))
        {
            var type = response["typeUrl"]!.ToString();
            foreach (var resource in ListItems(response["resources"]))
            {
                var key = (type, resource["name"]!.ToString());
                _recorded[key] = resource["value"];
                if (before.TryGetValue(key, out var old) && JsonNode.DeepEquals(old, resource["value"]))
                {
                    again.Add(key);
                }
            }

            ListItems(response["removed"]).ToList().ForEach(removed => _recorded.Remove((type, removed.ToString())));
            if (!ListItems(response["resources"]).Concat(ListItems(response["removed"])).Any())
            {
                again.Add((type, ""));
            }
        }

        return again;
    }

    private List<string> Faults(EnvoyClient envoy, HashSet<(string Type, string Name)> again) =>
        [
            .. _recorded
                .Keys.Union(_sent.Keys)
                .Where(key => key.Type != ResourceType.Secret.Url() && envoy.Wants(key.Type, key.Name))
                .SelectMany(key =>
                    differences.Between(name, FormatPlace(key), _recorded.GetValueOrDefault(key), ReadSent(key))
                ),
            .. envoy
                .Wanted(ResourceType.Secret)
                .Where(secret => !_sent.ContainsKey((ResourceType.Secret.Url(), secret)))
                .Select(static secret => $"Secret/{secret}: not sent"),
            .. again.Select(static key => $"{FormatPlace(key)} again").Where(place => !differences.Covers(name, place)),
        ];

    private static string FormatPlace((string Type, string Name) key) => $"{key.Type.Split('.')[^1]}/{key.Name}";

    private static JsonNode? Decode(Resource resource)
    {
        var message = resource.Resource_.Unpack(EnvoyJson.Types);
        return EnvoyRules.Validate(message, unpacks: true) is { } fault
            ? throw new ReplayException($"Envoy would reject {resource.Name}: {fault}")
            : JsonNode.Parse(Formatter.Format(message));
    }

    private static async Task<DeltaDiscoveryResponse?> ReadAsync(XdsCall call, string awaited)
    {
        try
        {
            return await call.ReadAsync().WaitAsync(RunningAgent.WaitMax);
        }
        catch (TimeoutException)
        {
            throw new ReplayException(awaited);
        }
    }

    /// <summary>
    /// The recorded agent had the default port for gRPC with TLS, to which a mesh gateway passes the streams of peers.
    /// </summary>
    private void MovePort(int port)
    {
        var addresses =
            from response in ListItems(recording["responses"])
            from resource in ListItems(response["resources"])
            where resource["name"]!.ToString().Contains(".peering.", StringComparison.Ordinal)
            from locality in ListItems(resource["value"]!["endpoints"])
            from endpoint in ListItems(locality["lbEndpoints"])
            select endpoint["endpoint"]!["address"]!["socketAddress"]!;
        addresses.Where(static it => (int)it["portValue"]! == 8503).ToList().ForEach(it => it["portValue"] = port);
    }

    private void MarkVolatile(string pointer)
    {
        var keys = pointer
            .Split('/')[1..]
            .Select(static it =>
                it.Replace("~1", "/", StringComparison.Ordinal).Replace("~0", "~", StringComparison.Ordinal)
            )
            .ToList();
        if (keys is ["responses", _, "resources", _, "value", _, ..])
        {
            keys.Aggregate(
                    (JsonNode?)recording,
                    static (node, key) =>
                        node is JsonArray list
                            ? list.ElementAtOrDefault(int.Parse(key, CultureInfo.InvariantCulture))
                            : node?[key]
                )
                ?.ReplaceWith(Differences.Volatile);
        }
    }
}
