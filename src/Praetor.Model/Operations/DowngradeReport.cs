using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Operations;

/// <summary>
/// The records that a Consul 1.16 server would fail on, drop or ignore (<c>Praetor.DowngradeReport</c>).
/// </summary>
[WireRecord]
public sealed partial record DowngradeReport : QueryMeta
{
    public IReadOnlyList<DowngradeObstacle>? Obstacles { get; init; }
}

/// <summary>One record of a <see cref="DowngradeReport"/>.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record DowngradeObstacle
{
    /// <summary>
    /// The kind of a config entry, or <c>service</c>, <c>check</c>, <c>query</c>, <c>token</c>, <c>role</c>,
    /// <c>binding-rule</c>, <c>auth-method</c>, <c>intention</c>, <c>key</c> or <c>setting</c>.
    /// </summary>
    public string Kind { get; init; } = "";

    /// <summary>The name or ID of the object.</summary>
    public string Name { get; init; } = "";

    /// <summary>The features of the object that Consul 1.16 does not have.</summary>
    public string Uses { get; init; } = "";

    /// <summary>
    /// Whether the object is an access rule that Consul would not enforce. Such a rule does not harm a Consul server.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public bool Unenforced { get; init; }
}
