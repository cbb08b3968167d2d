using Praetor.Foundation.Wire;

namespace Praetor.Model.Peerings;

/// <summary>A service that this cluster imports from one peer.</summary>
[JsonRecord]
public sealed partial record ImportedServiceName
{
    /// <summary>The name of the imported service.</summary>
    public string Service { get; init; } = "";

    /// <summary>The name of the cluster peer that exports the service.</summary>
    public string SourcePeer { get; init; } = "";
}
