using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>Names another config entry.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record EntryReference
{
    /// <summary>
    /// The kind of the referenced config entry. If the kind is empty, a route's parent is an <c>api-gateway</c> and a
    /// certificate is an <c>inline-certificate</c>.
    /// </summary>
    public string Kind { get; init; } = "";

    /// <summary>The name of the referenced config entry.</summary>
    public string Name { get; init; } = "";

    /// <summary>The name of one listener of the referenced gateway. The default is all listeners.</summary>
    public string SectionName { get; init; } = "";

    /// <summary>Returns the references, with the given kind wherever the kind is empty.</summary>
    internal static IReadOnlyList<EntryReference>? WithKind(IReadOnlyList<EntryReference>? references, string kind) =>
        references?.Select(it => it.Kind.Length == 0 ? it with { Kind = kind } : it).ToList();
}
