using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>
/// Changes the CA's state (log entry 13), or requests a new configuration. The operation determines which fields are
/// used.
/// </summary>
[WireRecord]
public sealed partial record CARequest : WriteRequest, IServerRequest
{
    public string Op { get; init; } = "";

    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The root certificates are replaced only if their last change was at this index.</summary>
    public ulong Index { get; init; }

    public IReadOnlyList<StoredRecord<CARoot>>? Roots { get; init; }

    public StoredRecord<CAConfiguration>? Config { get; init; }

    public StoredRecord<CAProviderState>? ProviderState { get; init; }
}
