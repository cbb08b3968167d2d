using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;
using Praetor.Model.Rpc;

namespace Praetor.Model.Mesh;

/// <summary>
/// Changes the state of the certificate authority (log entry 13), or asks for another configuration. The operation says
/// which fields count.
/// </summary>
[WireRecord]
public sealed partial record CARequest : WriteRequest, IServerRequest
{
    public string Op { get; init; } = "";

    /// <summary>Where the request was to be answered.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The roots are replaced only if their last change was at this index.</summary>
    public ulong Index { get; init; }

    public IReadOnlyList<StoredRecord<CARoot>>? Roots { get; init; }

    public StoredRecord<CAConfiguration>? Config { get; init; }

    public StoredRecord<CAProviderState>? ProviderState { get; init; }
}
