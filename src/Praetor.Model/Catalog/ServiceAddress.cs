using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>One of the addresses of a service.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
public sealed partial record ServiceAddress
{
    /// <summary>An IP address or a DNS name.</summary>
    public string Address { get; init; } = "";

    /// <summary>The port that belongs to the address.</summary>
    public int Port { get; init; }
}
