using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Kv;

/// <summary>Removes old tombstones of deleted keys (log entry 5).</summary>
[WireRecord]
public sealed partial record TombstoneRequest : WriteRequest, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>Always <c>reap</c>.</summary>
    public string Op { get; init; } = "";

    /// <summary>Tombstones up to this index are removed.</summary>
    public ulong ReapIndex { get; init; }
}
