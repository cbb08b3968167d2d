using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Transport.Messages;

/// <summary>A leader's snapshot. <see cref="Size"/> raw bytes follow the request on the connection.</summary>
[WireRecord]
internal sealed partial record InstallSnapshotRequest : RpcHeader
{
    /// <summary>The version of the snapshot's format; 1.</summary>
    public ulong SnapshotVersion { get; init; }

    public ulong Term { get; init; }

    /// <summary>The leader's Raft address, as the bytes of <c>host:port</c>.</summary>
    public byte[]? Leader { get; init; }

    /// <summary>The last entry that the snapshot covers.</summary>
    public ulong LastLogIndex { get; init; }

    public ulong LastLogTerm { get; init; }

    /// <summary>The voters' addresses as versions before 3 had them: an array in msgpack.</summary>
    public byte[]? Peers { get; init; }

    /// <summary>The Raft configuration as of the last entry, in msgpack.</summary>
    public byte[]? Configuration { get; init; }

    public ulong ConfigurationIndex { get; init; }

    public long Size { get; init; }
}

/// <summary>The response to <see cref="InstallSnapshotRequest"/>.</summary>
[WireRecord]
internal sealed partial record InstallSnapshotResponse : RpcHeader
{
    public ulong Term { get; init; }

    public bool Success { get; init; }
}
