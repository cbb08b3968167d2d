using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Versions;

/// <summary>The methods that read and hold the cluster version. Consul's servers do not have them.</summary>
public static class VersionMethods
{
    internal static readonly MethodFamily Family = new();

    public static readonly RpcMethod<DCSpecificRequest, ClusterVersionStatus> Get = Family.Add<
        DCSpecificRequest,
        ClusterVersionStatus
    >("Praetor.ClusterVersion", MethodTraits.Read);

    public static readonly RpcMethod<VersionHoldRequest, EmptyReply> Hold = Family.Add<VersionHoldRequest, EmptyReply>(
        "Praetor.HoldClusterVersion",
        MethodTraits.Write
    );

    /// <summary>The leader calls this method on every server after it has held the version.</summary>
    public static readonly RpcMethod<TakeSnapshotRequest, EmptyReply> TakeSnapshot = Family.Add<
        TakeSnapshotRequest,
        EmptyReply
    >("Praetor.TakeSnapshot", MethodTraits.Read);
}

/// <summary>The cluster version of a datacenter.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record ClusterVersionStatus
{
    /// <summary>The cluster version. Consul supports version 0, and Praetor 1.0 supports version 1.</summary>
    public int Version { get; init; }

    /// <summary>At version 0, the Consul release whose features the servers accept: 1.16, 1.19.2 or 1.22.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string ConsulRelease { get; init; } = "";

    /// <summary>Whether an operator holds the version, so that the leader does not raise it.</summary>
    public bool Held { get; init; }

    /// <summary>The reasons why the version cannot be the highest version that the leader supports.</summary>
    public IReadOnlyList<string>? Limits { get; init; }

    /// <summary>One message for each server that is too old for the stored records.</summary>
    public IReadOnlyList<string>? Conflicts { get; init; }
}

/// <summary>The request of <c>Praetor.HoldClusterVersion</c>.</summary>
[WireRecord]
public sealed partial record VersionHoldRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    /// <summary>True lowers the cluster to <see cref="Version"/> and holds it there. False releases the hold.</summary>
    public bool IsHeld { get; init; }

    public int Version { get; init; }

    /// <summary>At version 0, the Consul release whose features stay available. Empty means 1.16.</summary>
    public string ConsulRelease { get; init; } = "";
}

/// <summary>The request of <c>Praetor.TakeSnapshot</c>.</summary>
[WireRecord]
public sealed partial record TakeSnapshotRequest : WriteRequest, IServerRequest
{
    /// <summary>Empty, because the server that receives the request takes the snapshot.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The index of a log entry that the snapshot must include.</summary>
    public ulong Index { get; init; }

    /// <summary>The term of that log entry.</summary>
    public ulong Term { get; init; }
}
