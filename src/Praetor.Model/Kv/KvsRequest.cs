using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Kv;

/// <summary>
/// Changes the key/value store (<c>KVS.Apply</c>, log entry 2). The reply is false if the operation's condition failed.
/// </summary>
[WireRecord]
public sealed partial record KvsRequest : WriteRequest, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>One of the constants of <see cref="KvOp"/>.</summary>
    public string Op { get; init; } = "";

    /// <summary>The key, and what to write to it.</summary>
    [FieldName("DirEnt")]
    public DirEntry Entry { get; init; } = DirEntry.Empty;

    /// <summary>The leader replaces the TTL with <see cref="DirEntry.ExpiresAt"/> before it proposes the write.</summary>
    [FieldName("TTL")]
    [WireField(OmitEmpty = true)]
    public string Ttl { get; init; } = "";
}
