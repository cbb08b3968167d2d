using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>The status that the controller has computed for a gateway or a route. Clients cannot write it.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record EntryStatus
{
    /// <summary>The results of the servers' checks, with one condition for each type and resource.</summary>
    public IReadOnlyList<EntryCondition>? Conditions { get; init; }
}

/// <summary>One condition of an <see cref="EntryStatus"/>.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record EntryCondition
{
    /// <summary>What was checked, for example <c>Accepted</c>, <c>Bound</c> or <c>Conflicted</c>.</summary>
    public string Type { get; init; } = "";

    /// <summary>Whether the condition holds, as <c>True</c> or <c>False</c>.</summary>
    public string Status { get; init; } = "";

    /// <summary>A fixed word that tells programs the reason for the status.</summary>
    public string Reason { get; init; } = "";

    /// <summary>A sentence that explains the status.</summary>
    public string Message { get; init; } = "";

    /// <summary>
    /// The config entry or listener that the condition describes. Empty fields mean this config entry.
    /// </summary>
    public EntryReference? Resource { get; init; }

    /// <summary>The time at which the condition last changed.</summary>
    public GoTime? LastTransitionTime { get; init; }
}
