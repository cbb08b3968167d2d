using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Operations;

/// <summary>Changes the servers' internal metadata (log entry 31).</summary>
[WireRecord]
public sealed partial record SystemMetadataRequest : WriteRequest, IServerRequest
{
    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary><c>upsert</c> or <c>delete</c>.</summary>
    public string Op { get; init; } = "";

    public SystemMetadataEntry? Entry { get; init; }
}
