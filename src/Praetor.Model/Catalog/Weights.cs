using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Catalog;

/// <summary>The weight of an instance in DNS responses (RFC 2782), by its health.</summary>
[WireRecord]
[JsonRecord]
[FilterRecord]
public sealed partial record Weights
{
    /// <summary>The weight while all checks pass, from 1 to 65535.</summary>
    public int Passing { get; init; }

    /// <summary>The weight while a check is in the <c>warning</c> state, from 0 to 65535.</summary>
    public int Warning { get; init; }

    /// <summary>Returns Consul's error text if a weight is out of range, and otherwise null.</summary>
    public string? ValidateRange() =>
        this switch
        {
            { Passing: < 1 } => "Passing must be greater than 0",
            { Warning: < 0 } => "Warning must be greater or equal than 0",
            { Passing: > 65535 } or { Warning: > 65535 } => "DNS Weight must be between 0 and 65535",
            _ => null,
        };
}
