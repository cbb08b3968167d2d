using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>A service's name and the peer that it belongs to.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record PeeredServiceName
{
    public ServiceName ServiceName { get; init; } = ServiceName.Empty;

    /// <summary>The peer from which the service was imported, or empty for a local service.</summary>
    public string Peer { get; init; } = "";

    public ServiceKey Key => new(ServiceName.Name, Peer);
}
