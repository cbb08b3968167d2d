using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>A service's name, in JSON that has an object for it.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceName
{
    /// <summary>The name of the service.</summary>
    public string Name { get; init; } = "";
}
