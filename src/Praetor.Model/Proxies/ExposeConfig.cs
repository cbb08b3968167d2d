using Praetor.Foundation.Decoding;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Proxies;

/// <summary>Paths of a service that are reachable without the mesh.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
[ShapedRecord]
public sealed partial record ExposeConfig
{
    /// <summary>Whether the proxy exposes the paths of the service's HTTP and gRPC health checks.</summary>
    [JsonField(OmitEmpty = true)]
    public bool Checks { get; init; }

    /// <summary>Additional paths that the proxy exposes.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<ExposePath>? Paths { get; init; }
}
