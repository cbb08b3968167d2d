using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>A service name that is encoded as an object.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceName
{
    /// <summary>The name of the service.</summary>
    public string Name { get; init; } = "";
}
