using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>Answers <c>Health.ServiceNodes</c>.</summary>
[WireRecord]
public sealed partial record IndexedCheckServiceNodes : QueryMeta
{
    /// <summary>The instances, with node and checks.</summary>
    [WireField(Codec = nameof(InstanceListCodec))]
    public IReadOnlyList<CheckServiceNode>? Nodes { get; init; }

    /// <summary>
    /// If a client agent answers from a subscription, the timestamp of its latest snapshot; otherwise 0. A subscription
    /// does not say whether it is filtered, but has a new snapshot whenever its token's rights change.
    /// </summary>
    [WireField(Ignore = true)]
    public long SnapshotAt { get; init; }
}
