using System.Text.Json.Nodes;
using Praetor.Model.Services;

namespace Praetor.Registrator.Services;

/// <summary>The desired service registration for one port of a container.</summary>
internal sealed record WantedService
{
    public required string Id { get; init; }

    public required string Name { get; init; }

    /// <summary>An empty address means that the service uses the node's address.</summary>
    public required Endpoint Endpoint { get; init; }

    public required IReadOnlyList<string> Tags { get; init; }

    /// <summary>Includes the <see cref="ServiceMark"/>, which has a digest of the check.</summary>
    public required SortedDictionary<string, string> Meta { get; init; }

    public required ServiceCheck? Check { get; init; }

    /// <summary>The short ID of its container, for the log.</summary>
    public required string Container { get; init; }

    /// <summary>Whether the agent's service equals this one, so that nothing has to be sent.</summary>
    public bool IsSameAs(AgentService held) =>
        held.Service == Name
        && new Endpoint(held.Address, held.Port) == Endpoint
        && Tags.SequenceEqual(held.Tags ?? [])
        && held.Meta?.Count == Meta.Count
        && Meta.All(pair => held.Meta.GetValueOrDefault(pair.Key) == pair.Value);

    /// <summary>The body of the registration, as JSON.</summary>
    /// <param name="status">The check's initial status. Null uses the status from the settings.</param>
    public string Definition(string? status)
    {
        var check = Check?.Definition.DeepClone();
        if (check is not null && status is not null)
        {
            check["Status"] = status;
        }

        return new JsonObject
        {
            ["ID"] = Id,
            [nameof(Name)] = Name,
            ["Address"] = Endpoint.Address,
            ["Port"] = Endpoint.Port,
            [nameof(Tags)] = new JsonArray([.. Tags.Select(static tag => (JsonNode)tag)]),
            [nameof(Meta)] = new JsonObject(Meta.Select(static it => KeyValuePair.Create(it.Key, (JsonNode?)it.Value))),
            [nameof(Check)] = check,
        }.ToJsonString();
    }
}
