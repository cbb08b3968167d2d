using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Catalog;

/// <summary>The reply of <c>Health.ServiceNodes</c>.</summary>
[WireRecord]
public sealed partial record IndexedCheckServiceNodes : QueryMeta
{
    /// <summary>The instances, with node and checks.</summary>
    [WireField(Codec = nameof(InstanceListCodec))]
    public IReadOnlyList<CheckServiceNode>? Nodes { get; init; }

    /// <summary>
    /// The timestamp of the latest snapshot if a client agent serves the reply from a subscription, and otherwise 0. A
    /// subscription does not report whether it is filtered, but it gets a new snapshot whenever its token's permissions
    /// change.
    /// </summary>
    [WireField(Ignore = true)]
    public long SnapshotAt { get; init; }
}
