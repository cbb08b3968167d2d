using Praetor.Foundation.Wire;

namespace Praetor.Model.Mesh;

/// <summary>
/// The services of a mesh and the calls between them: the response of <c>/v1/praetor/mesh/topology</c>.
/// </summary>
[JsonRecord]
public sealed partial record MeshTopology
{
    /// <summary>The gateways and the services that have a proxy or belong to an edge, sorted by name.</summary>
    public IReadOnlyList<MeshService>? Services { get; init; }

    /// <summary>
    /// The pairs of services that have an upstream, a gateway link, an intention or observed traffic, sorted by source
    /// and destination.
    /// </summary>
    public IReadOnlyList<MeshEdge>? Edges { get; init; }

    /// <summary>Whether edges were omitted because there are too many.</summary>
    public bool Truncated { get; init; }
}

/// <summary>A service in a <see cref="MeshTopology"/>.</summary>
[JsonRecord]
public sealed partial record MeshService
{
    /// <summary>The name of the service.</summary>
    public string Name { get; init; } = "";

    /// <summary>The kind of a gateway, such as <c>api-gateway</c>. Other services have no kind.</summary>
    [JsonField(OmitEmpty = true)]
    public string Kind { get; init; } = "";

    /// <summary>The terminating gateways through which the mesh reaches the service.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Gateways { get; init; }

    /// <summary>The number of the service's sidecar proxies, or of the gateway's instances.</summary>
    public int Sidecars { get; init; }

    /// <summary>The number of sidecar proxies or gateway instances that have no critical check.</summary>
    public int Healthy { get; init; }
}

/// <summary>
/// A pair of services that an upstream, a gateway or an intention names, or between which a proxy has observed calls.
/// </summary>
[JsonRecord]
public sealed partial record MeshEdge
{
    /// <summary>The name of the calling service.</summary>
    public string Source { get; init; } = "";

    /// <summary>The name of the called service.</summary>
    public string Destination { get; init; } = "";

    /// <summary>Whether an upstream or a gateway's configuration connects the two services.</summary>
    public bool Declared { get; init; }

    /// <summary>
    /// The decision of the intentions, which is <c>allow</c>, <c>deny</c>, <c>unknown</c>, or <c>conditional</c> if the
    /// decision depends on the request.
    /// </summary>
    public string Action { get; init; } = "";

    /// <summary>
    /// The source and destination of the deciding intention. The value is null if the default policy decides or the
    /// decision is unknown.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Intention { get; init; }

    /// <summary>The traffic that built-in proxies have observed, or null if no proxy has reported a call.</summary>
    [JsonField(OmitEmpty = true)]
    public EdgeTraffic? Traffic { get; init; }
}
