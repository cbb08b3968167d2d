using System.Text;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Foundation.Flags;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Praetor.Registrator.Containers;
using Praetor.Registrator.Services;
using Xunit;

namespace Praetor.Registrator.Tests;

/// <summary>The core on the host of the recordings, with an agent that does what it is asked.</summary>
internal sealed class Scene(params string[] flags)
{
    /// <summary>
    /// What gliderlabs/registrator 7.4.0 did beside Consul 1.16.4 and Docker 20.10, by the name of the container.
    /// </summary>
    public static readonly IReadOnlyDictionary<string, JsonNode> Recorded = File.ReadLines(
            Path.Combine(AppContext.BaseDirectory, "registrator-7.4.0.jsonl")
        )
        .Select(static line => JsonNode.Parse(line)!)
        .ToDictionary(static row => (string)row["id"]!);

    public RegistratorSettings Settings { get; } = ParseSettings("consul://", flags);

    public KnownContainers Containers { get; set; } = new();

    public Machine Machine { get; set; } =
        new()
        {
            HostName = "dock-1",
            EngineName = "dock-1",
            Owner = "engine:dock-1:/var/lib/docker",
            ResolvedAddress = "192.0.2.10",
            NodeAddress = "192.0.2.99",
        };

    public SortedDictionary<string, AgentService> Services { get; } = new(StringComparer.Ordinal);

    public Dictionary<string, HealthCheck> Checks { get; } = [];

    /// <summary>The last registration of each service.</summary>
    public Dictionary<string, JsonNode> Sent { get; } = [];

    public List<string> Notes { get; private set; } = [];

    public static RegistratorSettings ParseSettings(string uri, string[] line, params (string, string)[] environment)
    {
        var set = new GoFlagSet();
        var declared = new RegistratorFlags(set);
        Assert.Equal(FlagOutcome.Parsed, set.Parse(line));
        return declared.BuildSettings(uri, environment.ToDictionary().GetValueOrDefault, NullLogger.Instance);
    }

    public static EngineJson ToEngineJson(JsonNode node) =>
        EngineJson.Parse(Encoding.UTF8.GetBytes(node.ToJsonString()));

    public static Container ReadContainer(string row) =>
        Container.FromInspection(ToEngineJson(Recorded[row]["inspect"]!));

    public Container Run(Container container)
    {
        Containers.Learn(container.Id, container);
        return container;
    }

    public void Hold(string id, string name = "tiny", int port = 8081) =>
        Services[id] = new AgentService
        {
            ID = id,
            Service = name,
            Port = port,
        };

    /// <summary>
    /// A round in which the engine knows no further containers. Gives the requests as <c>+ID</c>, <c>-ID</c> and
    /// <c>ID=STATUS</c>.
    /// </summary>
    public string Round(int seconds = 0, bool sweeps = false, bool inspects = true)
    {
        Containers.Track(Ownership.ContainersNamedBy(Services.Values));
        Containers.Stale.Where(_ => inspects).ToList().ForEach(id => Containers.Learn(id, null));
        (var changes, Notes) = new Comparison
        {
            Containers = Containers,
            Options = Settings.Services,
            Machine = Machine,
            Services = Services,
            Checks = Checks,
            TakesOver = sweeps,
            CleansUp = sweeps && Settings.CleansUp,
        }.At(TimeSpan.FromSeconds(seconds));
        return string.Join(' ', changes.Select(Apply));
    }

    private string Apply(ServiceChange change)
    {
        var check = ServiceChange.FormatCheckId(change.Id);
        switch (change)
        {
            case ServiceChange.Register register:
                var sent = Sent[change.Id] = JsonNode.Parse(register.Definition)!;
                Services[change.Id] = new AgentService
                {
                    ID = change.Id,
                    Service = (string)sent["Name"]!,
                    Address = (string)sent["Address"]!,
                    Port = (int)sent["Port"]!,
                    Tags = [.. sent["Tags"]!.AsArray().Select(static tag => (string)tag!)],
                    Meta = sent["Meta"]!.AsObject().ToDictionary(static it => it.Key, static it => (string)it.Value!),
                };
                if (sent["Check"] is { } definition)
                {
                    Checks[check] = new HealthCheck { Status = (string?)definition["Status"] ?? "critical" };
                }

                return $"+{change.Id}";
            case ServiceChange.Report { Result: var result }:
                Checks[check] = Checks[check] with { Status = result.Status, Output = result.Output };
                return $"{change.Id}={result.Status}";
            default:
                Services.Remove(change.Id);
                Checks.Remove(check);
                return $"-{change.Id}";
        }
    }
}
