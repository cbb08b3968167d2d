using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>The reply of <c>Internal.CatalogOverview</c>.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record CatalogOverview
{
    /// <summary>One element without a name.</summary>
    public IReadOnlyList<HealthCounts>? Nodes { get; init; }

    /// <summary>The instances, by the name of the service.</summary>
    public IReadOnlyList<HealthCounts>? Services { get; init; }

    /// <summary>The checks, by name.</summary>
    public IReadOnlyList<HealthCounts>? Checks { get; init; }
}

/// <summary>How many nodes, instances or checks have each status.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record HealthCounts
{
    [JsonField(OmitEmpty = true)]
    public string Name { get; init; } = "";

    public int Total { get; init; }

    public int Passing { get; init; }

    public int Warning { get; init; }

    public int Critical { get; init; }
}
