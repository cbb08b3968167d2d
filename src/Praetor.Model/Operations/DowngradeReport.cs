using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Operations;

/// <summary>The request of <c>Praetor.DowngradeReport</c>.</summary>
[WireRecord]
public sealed partial record DowngradeRequest : QueryOptions, IServerRequest
{
    public string Datacenter { get; init; } = "";

    /// <summary>The Consul release to which the operator returns, such as <c>1.22.1</c>. Empty means 1.16.</summary>
    public string ConsulRelease { get; init; } = "";
}

/// <summary>The records that a Consul server would fail on, drop or ignore (<c>Praetor.DowngradeReport</c>).</summary>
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
    /// <c>binding-rule</c>, <c>auth-method</c>, <c>intention</c>, <c>key</c>, <c>session</c> or <c>setting</c>.
    /// </summary>
    public string Kind { get; init; } = "";

    /// <summary>The name or ID of the object.</summary>
    public string Name { get; init; } = "";

    /// <summary>The features of the object that the Consul release does not have.</summary>
    public string Uses { get; init; } = "";

    /// <summary>
    /// Whether the object is an access rule that Consul would not enforce. Such a rule does not harm a Consul server.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public bool Unenforced { get; init; }
}
