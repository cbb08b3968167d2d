using System.Text.Json.Serialization;

namespace Praetor.Client;

/// <summary>An instance to register with an agent.</summary>
public sealed partial class ServiceRegistration
{
    /// <summary>The name that all instances share; letters, digits and hyphens work in DNS.</summary>
    public required string Name { get; init; }

    /// <summary>Unique on the agent; null means the name.</summary>
    public string? Id { get; init; }

    /// <summary>Null means the address of the agent's node.</summary>
    public string? Address { get; init; }

    /// <summary>Where the instance listens; 0 for none.</summary>
    public int Port { get; init; }

    /// <summary>Labels that queries and DNS can select by.</summary>
    public IReadOnlyList<string>? Tags { get; init; }

    /// <summary>Up to 64 pairs, which filters can select by.</summary>
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <summary>Without checks the instance is as healthy as its node.</summary>
    public IReadOnlyList<CheckDefinition>? Checks { get; init; }

    /// <summary>
    /// Unless null, a sidecar is registered too, which offers each of these services at a port of 127.0.0.1.
    /// </summary>
    [JsonIgnore]
    public IReadOnlyDictionary<string, int>? SidecarUpstreams { get; set; }

    /// <summary>
    /// Defines how the instance takes part in the service mesh. Set either this or <see cref="SidecarUpstreams"/>.
    /// </summary>
    public ServiceConnect? Connect
    {
        get => field ?? Sidecar();
        init => (field, HasConnect) = (value, value is not null);
    }

    /// <summary>Removes the checks of an earlier registration that this registration does not have.</summary>
    [JsonIgnore]
    public bool ReplaceExistingChecks { get; init; }

    internal bool HasConnect { get; private init; }

    private ServiceConnect? Sidecar()
    {
        var upstreams = SidecarUpstreams?.Select(it => new ProxyUpstream
        {
            DestinationName = it.Key,
            LocalBindPort = it.Value,
        });
        return upstreams is null
            ? null
            : new() { SidecarService = new() { Proxy = new() { Upstreams = [.. upstreams] } } };
    }
}
