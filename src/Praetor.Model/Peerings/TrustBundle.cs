using Praetor.Foundation.Wire;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;

namespace Praetor.Model.Peerings;

/// <summary>The root certificates of a peer's mesh, as agents read them.</summary>
[WireRecord]
public sealed partial record TrustBundle : IRaftIndexed
{
    /// <summary>The host in the SPIFFE IDs of the peer's services.</summary>
    public string TrustDomain { get; init; } = "";

    /// <summary>This cluster's name for the peer.</summary>
    public string PeerName { get; init; } = "";

    public IReadOnlyList<string>? RootPEMs { get; init; }

    /// <summary>Empty unless the peer is a partition of Consul Enterprise.</summary>
    public string ExportedPartition { get; init; } = "";

    public ulong CreateIndex { get; init; }

    public ulong ModifyIndex { get; init; }

    /// <summary>Converts the protobuf message that the state store and gRPC use.</summary>
    public static TrustBundle From(PeeringTrustBundle message) =>
        new()
        {
            TrustDomain = message.TrustDomain,
            PeerName = message.PeerName,
            RootPEMs = [.. message.RootPems],
            ExportedPartition = message.ExportedPartition,
            CreateIndex = message.CreateIndex,
            ModifyIndex = message.ModifyIndex,
        };

    public PeeringTrustBundle ToMessage() =>
        new()
        {
            TrustDomain = TrustDomain,
            PeerName = PeerName,
            RootPems = { RootPEMs ?? [] },
            ExportedPartition = ExportedPartition,
            CreateIndex = CreateIndex,
            ModifyIndex = ModifyIndex,
        };
}

/// <summary>The request of <see cref="PeeringMethods.TrustBundlesOfService"/>.</summary>
[WireRecord]
public sealed partial record TrustBundleQuery : QueryOptions
{
    /// <summary>
    /// The service behind a sidecar, or the name of a mesh gateway. The caller needs write permission for it.
    /// </summary>
    public string ServiceName { get; init; } = "";

    /// <summary><c>mesh-gateway</c>, or empty.</summary>
    public string Kind { get; init; } = "";
}

/// <summary>The reply of <see cref="PeeringMethods.ReadTrustBundle"/>.</summary>
[WireRecord]
public sealed partial record IndexedTrustBundle : QueryMeta
{
    /// <summary>Null until the peer has sent its root certificates.</summary>
    public TrustBundle? Bundle { get; init; }
}

/// <summary>The reply of <see cref="PeeringMethods.TrustBundlesOfService"/>.</summary>
[WireRecord]
public sealed partial record IndexedTrustBundles : QueryMeta
{
    /// <summary>Sorted by the peer's name.</summary>
    public IReadOnlyList<TrustBundle>? Bundles { get; init; }
}
