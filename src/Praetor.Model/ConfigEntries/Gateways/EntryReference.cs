using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>Names another configuration entry.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record EntryReference
{
    public string Kind { get; init; } = "";

    public string Name { get; init; } = "";

    /// <summary>One listener of a gateway; empty for all of them.</summary>
    public string SectionName { get; init; } = "";

    /// <summary>The references, with a kind for those that name none.</summary>
    internal static IReadOnlyList<EntryReference>? WithKind(IReadOnlyList<EntryReference>? references, string kind) =>
        references?.Select(it => it.Kind.Length == 0 ? it with { Kind = kind } : it).ToList();
}
