using System.Text.Json.Serialization;

namespace Praetor.Client;

/// <summary>An instance to register with an agent.</summary>
public sealed class ServiceRegistration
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

    [JsonInclude]
    internal MeshSettings? Connect =>
        SidecarUpstreams is null
            ? null
            : new(new(new([.. SidecarUpstreams.Select(it => new Upstream(it.Key, it.Value))])));

    internal sealed record MeshSettings(Sidecar SidecarService);

    internal sealed record Sidecar(SidecarProxy Proxy);

    internal sealed record SidecarProxy(Upstream[] Upstreams);

    internal sealed record Upstream(string DestinationName, int LocalBindPort);
}
