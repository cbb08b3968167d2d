using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>What the controller has found out about a gateway or a route. Clients cannot write it.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record EntryStatus
{
    /// <summary>One for each type and resource.</summary>
    public IReadOnlyList<EntryCondition>? Conditions { get; init; }
}

/// <summary>One statement of an <see cref="EntryStatus"/>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record EntryCondition
{
    /// <summary>Such as <c>Accepted</c> or <c>Bound</c>.</summary>
    public string Type { get; init; } = "";

    /// <summary><c>True</c> or <c>False</c>.</summary>
    public string Status { get; init; } = "";

    /// <summary>One word, for programs.</summary>
    public string Reason { get; init; } = "";

    /// <summary>An explanation for people to read.</summary>
    public string Message { get; init; } = "";

    /// <summary>What the statement is about; with empty fields for the entry itself.</summary>
    public EntryReference? Resource { get; init; }

    public GoTime? LastTransitionTime { get; init; }
}
