using Praetor.Foundation.Wire;

namespace Praetor.Model.Mesh;

/// <summary>The services of a mesh and the calls between them: the answer of <c>/v1/praetor/mesh/topology</c>.</summary>
[JsonRecord]
public sealed partial record MeshTopology
{
    /// <summary>By name: those that have a sidecar, and the ends of all edges.</summary>
    public IReadOnlyList<MeshService>? Services { get; init; }

    /// <summary>By source and destination.</summary>
    public IReadOnlyList<MeshEdge>? Edges { get; init; }

    /// <summary>Whether edges are left out, because there are too many.</summary>
    public bool Truncated { get; init; }
}

/// <summary>A service in a <see cref="MeshTopology"/>.</summary>
[JsonRecord]
public sealed partial record MeshService
{
    public string Name { get; init; } = "";

    public int Sidecars { get; init; }

    /// <summary>The sidecars without a critical check.</summary>
    public int Healthy { get; init; }
}

/// <summary>A pair of services that an upstream, a gateway or an intention names, or between which a proxy has observed calls.</summary>
[JsonRecord]
public sealed partial record MeshEdge
{
    public string Source { get; init; } = "";

    public string Destination { get; init; } = "";

    /// <summary>Whether an upstream or a gateway names the pair.</summary>
    public bool Declared { get; init; }

    /// <summary><c>allow</c>, <c>deny</c>, <c>conditional</c> if it depends on the request, or <c>unknown</c>.</summary>
    public string Action { get; init; } = "";

    /// <summary>The source and the destination of the intention that decides; null if the default does, or if that is unknown.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Intention { get; init; }

    /// <summary>Null if no proxy has reported a call.</summary>
    [JsonField(OmitEmpty = true)]
    public EdgeTraffic? Traffic { get; init; }
}
